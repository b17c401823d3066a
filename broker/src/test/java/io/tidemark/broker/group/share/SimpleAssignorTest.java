package io.tidemark.broker.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SimpleAssignorTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    private final SimpleAssignor assignor = new SimpleAssignor();

    @Test
    void everyPartitionHasAMemberAndEveryMemberAPartition() {
        for (int members = 1; members <= 9; members++) {
            for (int partitions = 1; partitions <= 9; partitions++) {
                SortedMap<String, Assignment> assigned = assign(members, partitions, new TreeMap<>());

                assertThat(assigned.values())
                        .as("%d members, %d partitions", members, partitions)
                        .noneMatch(Assignment::isEmpty);
                for (int partition = 0; partition < partitions; partition++) {
                    int number = partition;
                    assertThat(assigned.values()).anyMatch(each -> each.contains(TOPIC_ID, number));
                }
            }
        }
    }

    @Test
    void partitionsAreSpreadEvenly() {
        assertThat(assign(3, 6, new TreeMap<>()).values())
                .allMatch(each -> each.of(TOPIC_ID).size() == 2);
        assertThat(assign(4, 2, new TreeMap<>()).values())
                .allMatch(each -> each.of(TOPIC_ID).size() == 1);
    }

    @Test
    void membersKeepTheirPartitions() {
        SortedMap<String, Assignment> before = assign(3, 6, new TreeMap<>());

        assertThat(assign(3, 6, before)).isEqualTo(before);
    }

    @Test
    void withoutPartitionsThereIsNothingToAssign() {
        assertThat(assign(2, 0, new TreeMap<>()).values()).allMatch(Assignment::isEmpty);
    }

    private SortedMap<String, Assignment> assign(int members, int partitions, SortedMap<String, Assignment> current) {
        SortedMap<String, AssignorInput.Member> inputs = new TreeMap<>();
        for (int i = 0; i < members; i++) {
            String memberId = "m" + i;
            inputs.put(
                    memberId,
                    new AssignorInput.Member(
                            null,
                            null,
                            new TreeSet<>(List.of(TOPIC_ID)),
                            current.getOrDefault(memberId, Assignment.EMPTY)));
        }
        SortedMap<Uuid, Integer> counts =
                partitions == 0 ? Collections.emptySortedMap() : new TreeMap<>(Map.of(TOPIC_ID, partitions));
        return assignor.assign(new AssignorInput(inputs, counts, true, MetadataImage.EMPTY));
    }
}
