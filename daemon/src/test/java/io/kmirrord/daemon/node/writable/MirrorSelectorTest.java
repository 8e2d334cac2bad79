// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MirrorSelectorTest {
    private final StateView view = new StateView();

    private void stopped(String mirror, String topic, long generation) {
        stopped(mirror, topic, generation, Map.of());
    }

    private void stopped(String mirror, String topic, long generation, Map<String, String> config) {
        view.apply(new StateRecord(
                new RecordKey.Mirror(mirror, 1, "create"),
                new RecordValue.Mirror(config, List.of(topic), List.of(), "source", 1, false, 1)));
        view.apply(new StateRecord(
                new RecordKey.MirrorTopic(mirror, topic, generation, 1, "stop"),
                StateValues.topic(null, Desired.STOPPED, false, false, 1)));
    }

    @Test
    void aTopicSelectsItsOwnMirrorWhateverItsName() {
        stopped("east", "payments", 2);
        stopped("east-west", "orders", 1);
        assertThat(MirrorSelector.ofTopic("orders").in(view)).hasValue("east-west");
        assertThat(MirrorSelector.ofTopic("payments").in(view)).hasValue("east");
        assertThat(MirrorSelector.ofTopic("east").in(view)).isEmpty();
    }

    @Test
    void aTopicThatChangedMirrorsSelectsTheLatest() {
        stopped("a", "orders", 1);
        stopped("b", "orders", 3);
        stopped("c", "orders", 2);
        assertThat(MirrorSelector.ofTopic("orders").in(view)).hasValue("b");
    }

    @Test
    void aPrefixedNameSelectsBothMirrorsOfItsPairAndNoOther() {
        stopped("reverse", "orders", 1, Map.of(TopicNames.SOURCE_PREFIX, "west."));
        stopped("opposite", "east.payments", 2, Map.of(TopicNames.PREFIX, "east."));
        stopped("plain", "users", 3);
        assertThat(MirrorSelector.ofTopic("west.orders").in(view)).hasValue("reverse");
        assertThat(MirrorSelector.ofTopic("east.payments").in(view)).hasValue("opposite");
        assertThat(MirrorSelector.ofTopic("payments").in(view)).isEmpty();
        assertThat(MirrorSelector.ofTopic("west.users").in(view)).isEmpty();
    }
}
