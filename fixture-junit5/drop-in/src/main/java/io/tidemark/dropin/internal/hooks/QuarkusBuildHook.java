package io.tidemark.dropin.internal.hooks;

import io.quarkus.builder.BuildChainBuilder;
import io.quarkus.builder.BuildProvider;
import io.tidemark.dropin.internal.fixtures.DevServiceStep;

/** Called by each build of a Quarkus application that has the drop-in on its class path. */
public final class QuarkusBuildHook implements BuildProvider {
    @Override
    public void installInto(BuildChainBuilder build) {
        DevServiceStep.installInto(build);
    }
}
