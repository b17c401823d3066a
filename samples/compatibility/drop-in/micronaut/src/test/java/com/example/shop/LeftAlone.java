package com.example.shop;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** For a run that turns the drop-in off. */
class LeftAlone {
    @Test
    void serverIsAsked() {
        ClusterCheck.assertAsksTheServer(Map.of());
    }
}
