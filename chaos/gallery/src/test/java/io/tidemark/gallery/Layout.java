package io.tidemark.gallery;

/** The size of the cluster, the topics and the application in a verdict. */
record Layout(int brokers, int partitions, int instances) {
    static final Layout USUAL = new Layout(3, 2, 2);
}
