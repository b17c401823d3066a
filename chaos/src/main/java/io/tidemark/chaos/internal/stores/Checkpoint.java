package io.tidemark.chaos.internal.stores;

/** Stands for the state of all stores at one moment. They forget that state when nobody refers to this object any more. */
public final class Checkpoint {
    Checkpoint() {}
}
