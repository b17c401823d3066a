package io.tidemark.rules.violating;

import io.tidemark.rules.other.internal.OfOtherModule;

class UsesOtherModule {
    final OfOtherModule other = new OfOtherModule();
}
