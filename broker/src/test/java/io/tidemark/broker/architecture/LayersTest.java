package io.tidemark.broker.architecture;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class LayersTest {
    @Test
    void brokerImportsOnlyFromLowerLayers() {
        new Layers(CheckedClasses.broker()).rule().check(CheckedClasses.broker().classes());
    }

    @Test
    void catchesImportFromHigherAndFromSameLayer() {
        CheckedClasses checkedClasses = CheckedClasses.violating();

        assertThatThrownBy(() -> new Layers(checkedClasses).rule().check(checkedClasses.classes()))
                .hasMessageContaining("[record] of layer 2 uses [log] of layer 3")
                .hasMessageContaining("[api] of layer 6 uses [network] of layer 6");
    }

    @Test
    void catchesPackageThatTheTableDoesNotHave() {
        CheckedClasses checkedClasses = CheckedClasses.violating();

        assertThatThrownBy(() -> new Layers(checkedClasses).rule().check(checkedClasses.classes()))
                .hasMessageContaining("violating.unplanned.Stray is in a package that the layer table does not have");
    }
}
