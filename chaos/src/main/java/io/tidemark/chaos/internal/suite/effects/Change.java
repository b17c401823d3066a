package io.tidemark.chaos.internal.suite.effects;

/**
 * A difference in a topic, a table or a column.
 *
 * @param place equal for changes of the same kind to the same thing
 * @param text for example {@code changed customer.balance from 755 to 555}
 * @param doubt why a correct application might do this; empty if it would not
 */
record Change(Judgement.Kind kind, String place, String text, String doubt) {}
