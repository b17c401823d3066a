package com.example.shop;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;

/** Runs in a container, and ends when each {@code host:port} is as its first argument says: open or refused. */
final class Probe {
    private Probe() {}

    public static void main(String[] arguments) throws IOException {
        for (int next = 1; next < arguments.length; ) {
            if (stateOf(arguments[next].split(":")).equals(arguments[0])) {
                next++;
            }
        }
    }

    private static String stateOf(String[] address) throws IOException {
        try {
            new Socket(address[0], Integer.parseInt(address[1])).close();
            return "open";
        } catch (SocketException e) {
            return e.getMessage().contains("refused") ? "refused" : "unknown";
        }
    }
}
