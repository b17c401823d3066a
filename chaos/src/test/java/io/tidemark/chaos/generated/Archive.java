package io.tidemark.chaos.generated;

import java.util.ArrayList;
import java.util.List;

/** The texts in the service whose protocol the judge does not know. Thread-safe. */
final class Archive {
    /** A text with this prefix is stored only if it is new. */
    static final String ONCE = "once ";

    private final List<String> texts = new ArrayList<>();

    synchronized void add(String request) {
        String text = request.replace(ONCE, "");
        if (!request.startsWith(ONCE) || !texts.contains(text)) {
            texts.add(text);
        }
    }

    synchronized List<String> texts() {
        return List.copyOf(texts);
    }
}
