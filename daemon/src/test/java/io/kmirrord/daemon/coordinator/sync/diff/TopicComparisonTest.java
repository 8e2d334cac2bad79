// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.diff.TopicComparison.Topic;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Difference.Kind;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statemachine.Desired;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TopicComparisonTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(2, 2);

    private final Map<String, Topic> source = new HashMap<>();
    private final Map<String, Topic> here = new HashMap<>();
    private final Map<String, Desired> desiredStates = new HashMap<>();
    private final Map<String, String> unavailable = new HashMap<>();
    private final Map<String, String> elsewhere = new HashMap<>();

    private List<Difference> differences() {
        return new TopicComparison(source, unavailable, here, desiredStates, elsewhere, new TopicNames("eu.", ""))
                .differences();
    }

    private Difference only() {
        assertThat(differences()).hasSize(1);
        return differences().get(0);
    }

    @Test
    void aTopicThatIsTheSameIsNoDifference() {
        source.put("a", new Topic(A, 3));
        here.put("a", new Topic(A, 3));
        desiredStates.put("a", Desired.MIRRORING);
        assertThat(differences()).isEmpty();
    }

    @Test
    void aSourceTopicMissingOnTheDestinationIsNamedWithItsDesiredState() {
        source.put("a", new Topic(A, 3));
        assertThat(only().kind()).isEqualTo(Kind.ONLY_SOURCE);
        assertThat(only().source()).isEqualTo("3 partitions");
        assertThat(only().destination()).isNull();
        assertThat(only().note()).startsWith("not started");
        elsewhere.put("a", "it belongs to mirror 'east', desired state MIRRORING");
        assertThat(only().note()).isEqualTo("it belongs to mirror 'east', desired state MIRRORING");
        desiredStates.put("a", Desired.PAUSED);
        assertThat(only().note()).startsWith("desired state PAUSED, but not yet created or deleted on the destination");
        assertThat(only().intended()).isFalse();
        desiredStates.put("a", Desired.STOPPED);
        assertThat(only().intended()).isTrue();
    }

    @Test
    void aMirrorTopicWhoseSourceTopicIsDeletedIsReportedUnlessStopped() {
        here.put("a", new Topic(A, 1));
        desiredStates.put("a", Desired.MIRRORING);
        assertThat(only().kind()).isEqualTo(Kind.ONLY_DESTINATION);
        assertThat(only().destination()).isEqualTo("1 partition");
        assertThat(only().note())
                .contains(
                        "was deleted on the source, or is hidden",
                        "if it exists, grant READ and DESCRIBE_CONFIGS on topic eu.");
        unavailable.put("a", "its partitions have no epoch");
        assertThat(only().note()).isEqualTo("cannot be used on the source: its partitions have no epoch");
        desiredStates.put("a", Desired.STOPPED);
        assertThat(differences()).isEmpty();
    }

    @Test
    void idAndPartitionsAreComparedOnlyForMirrorTopics() {
        source.put("a", new Topic(A, 3));
        here.put("a", new Topic(A, 2));
        desiredStates.put("a", Desired.MIRRORING);
        assertThat(only().kind()).isEqualTo(Kind.DIFFERS);
        assertThat(only().note()).isEqualTo("the next topic discovery adds them on the destination");
        here.put("a", new Topic(A, 4));
        assertThat(only().note()).startsWith("partitions cannot be removed");
        here.put("a", new Topic(B, 3));
        assertThat(only().source()).isEqualTo("topic id AAAAAAAAAAEAAAAAAAAAAQ");
        assertThat(only().destination()).isEqualTo("topic id AAAAAAAAAAIAAAAAAAAAAg");
        desiredStates.put("a", Desired.STOPPED);
        assertThat(differences()).as("the destination's own by now").isEmpty();
        desiredStates.clear();
        assertThat(only().note()).startsWith("a destination topic with this name that is not part of the mirror");
    }
}
