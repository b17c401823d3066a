package io.tidemark.broker.architecture.violating.log;

import java.lang.foreign.Linker;

/** Calls the C library without a door. */
public class CallsNativeCode {
    Object library() {
        return Linker.nativeLinker().defaultLookup();
    }
}
