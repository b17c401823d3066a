package io.tidemark.chaos.internal.engine.waiting;

/** A piece of evidence about an application whose output has stopped. One that a diagnosis lacks may be false or unknown. */
public enum Fact {
    /** An instance has lived through a fault, and can be restarted. */
    DISTURBED,
    /** An instance has closed its consumers a while ago, but may still open new ones. */
    FINISHED,
    /** Input is left, and no instance that could take it answers, although none has ended. It may lack CPU time. */
    UNRESPONSIVE
}
