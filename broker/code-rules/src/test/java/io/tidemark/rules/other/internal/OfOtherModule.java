package io.tidemark.rules.other.internal;

/** Stands for an internal class of another module. */
public class OfOtherModule {}
