package io.tidemark.broker.group.shared;

/** The connection over which a member has sent its last request. Its state can change at any time. */
public interface Connection {
    /** A connection that is unknown, because the member has not sent a request to this coordinator. */
    Connection UNKNOWN = new Connection() {
        @Override
        public boolean isClosedByClient() {
            return false;
        }

        @Override
        public boolean isReachable() {
            return false;
        }
    };

    /** Returns true if the client or its operating system has closed the connection, and not the broker. */
    boolean isClosedByClient();

    /** Returns whether the client that has sent the request may know of a topic. */
    default boolean mayDescribe(String topic) {
        return true;
    }

    /** Returns whether requests can arrive: the connection is open, and no fault holds back its data. */
    boolean isReachable();
}
