// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.view.JournalStart;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.Consistency.Journal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsistencyTest {
    private static final long SINCE = 5;

    private final StateView view = new StateView();

    @Test
    void theJournalIsPendingFromTheFirstTransactionAndChangesNoSettingUntilItStarts() {
        mirror(Map.of(), "a", "b");
        assertThat(read().journal()).isEqualTo(Journal.UNNEEDED);

        use("a", SINCE, true, "a");
        assertThat(read().journal()).isEqualTo(Journal.PENDING);
        assertThat(read().settings().consistentWindowMs()).isZero();
        assertThat(Consistency.isOn(view, "west")).isFalse();

        start(SINCE);
        assertThat(read().journal()).isEqualTo(Journal.ON);
        assertThat(read().settings().consistentWindowMs()).isEqualTo(60_000);
        assertThat(Consistency.isOn(view, "west")).isTrue();
    }

    @Test
    void anExplicitSettingStays() {
        mirror(Map.of(MirrorSettings.CONSISTENT, "false"), "a", "_schemas");
        use("a", SINCE, true, "a");
        start(SINCE);
        assertThat(read().journal()).isEqualTo(Journal.OFF);
        assertThat(read().settings().consistentWindowMs()).isZero();
        assertThat(read().derivedOrder()).isEmpty();
    }

    @Test
    void theRecordsOfADeletedMirrorOfTheSameNameDoNotApply() {
        mirror(Map.of(), "a");
        use("a", SINCE - 1, true, "a");
        start(SINCE - 1);
        assertThat(read().journal()).isEqualTo(Journal.UNNEEDED);
        assertThat(read().sets()).isEmpty();
    }

    @Test
    void linksFormSetsAlsoThroughAForgottenTopic() {
        mirror(Map.of(), "a", "b", "c", "d", "e", "plain");
        use("a", SINCE, false, "gone");
        use("b", SINCE, true, "gone");
        use("c", SINCE, true, "b");
        use("d", SINCE, true, "d");
        use("e", SINCE, false, "d");
        assertThat(read().sets()).containsExactly(List.of("a", "b", "c"), List.of("d", "e"));
        assertThat(read().transactional()).containsExactly("b", "c", "d");
    }

    @Test
    void aDerivedOrderJoinsTheSetsButIsNotRequired() {
        mirror(Map.of(), "_schemas", "a", "b");
        use("a", SINCE, true, "a");
        assertThat(read().derivedOrder()).contains("_schemas>.*");
        assertThat(read().settings().order()).isEqualTo(OrderSetting.parse("_schemas>.*"));
        assertThat(read().sets()).containsExactly(List.of("_schemas", "a", "b"));
        assertThat(read().requiredSets()).containsExactly(List.of("a"));
    }

    @Test
    void aDeclaredOrderReplacesTheDerivedOneAndNeedsTheJournal() {
        mirror(Map.of(OrderSetting.KEY, "a>b"), "_schemas", "a", "b");
        assertThat(read().journal()).isEqualTo(Journal.PENDING);
        assertThat(read().derivedOrder()).isEmpty();
        assertThat(read().requiredSets()).containsExactly(List.of("a", "b"));
    }

    @Test
    void aDerivedOrderThatTheSettingWouldRejectIsLeftOut() {
        mirror(
                Map.of(MirrorSettings.CONSISTENT, "true"),
                IntStream.range(0, 1_002)
                        .mapToObj(number -> number == 0 ? "a" : "_schemas" + number)
                        .toArray(String[]::new));
        assertThat(read().derivedOrder()).isEmpty();
        assertThat(read().settings().consistentWindowMs()).isEqualTo(60_000);
    }

    private Consistency read() {
        return Consistency.of(view, "west").orElseThrow();
    }

    private void mirror(Map<String, String> settings, String... topics) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.bootstrap.servers", "west:9092");
        view.apply(new StateRecord(
                new RecordKey.Mirror("west", 1, "op"),
                new RecordValue.Mirror(config, List.of(".*"), List.of(), "source", SINCE, false, 1)));
        for (String topic : topics) {
            view.apply(new StateRecord(
                    new RecordKey.MirrorTopic("west", topic, SINCE, 0, "op"),
                    new RecordValue.MirrorTopic(null, Desired.MIRRORING, false, false, Map.of(), Map.of(), 1)));
        }
    }

    private void use(String topic, long since, boolean written, String linkedTo) {
        view.apply(new StateRecord(
                new RecordKey.TransactionUse("west", topic), new TransactionUse(since, written, linkedTo, 1)));
    }

    private void start(long since) {
        view.apply(new StateRecord(new RecordKey.JournalStart("west"), new JournalStart(since, 1)));
    }
}
