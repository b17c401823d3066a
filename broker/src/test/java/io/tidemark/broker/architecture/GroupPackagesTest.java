package io.tidemark.broker.architecture;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class GroupPackagesTest {
    @Test
    void typesOfGroupsAndOffsetsDoNotKnowEachOther() {
        GroupPackages.rule(CheckedClasses.broker())
                .check(CheckedClasses.broker().classes());
    }

    @Test
    void catchesOffsetsThatKnowATypeOfGroup() {
        CheckedClasses checkedClasses = CheckedClasses.violating();

        assertThatThrownBy(() -> GroupPackages.rule(checkedClasses).check(checkedClasses.classes()))
                .hasMessageContaining("group.offset.KnowsClassicGroups");
    }
}
