// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.consistent.plan.Deletion;
import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Ordering;
import io.kmirrord.daemon.coordinator.consistent.plan.PlainRecords;
import io.kmirrord.daemon.coordinator.consistent.plan.Planner;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalFormatTest {
    private static final UUID FIRST = new UUID(0, 1);
    private static final UUID SECOND = new UUID(0, 2);

    /** Format version 1, which every later release must read. */
    private static final String STORED_BASE = """
            {"atMs":1,"floors":[2],"prepared":[],"completed":[{"number":3,"atMs":4}],
             "commits":[{"offsetLog":5,"producerId":6,"epoch":7,"atMs":8,"offsets":[],"outside":["x"]}],"ends":[9],
             "base":{"topics":[{"name":"a","id":"00000000-0000-0000-0000-000000000001","generation":1,"partitions":1}],
              "starts":[0],"pending":[{"number":4,"id":"t","producerId":6,"epoch":7,"ownEpoch":true,"atMs":8,"partitions":[0],
              "offsetLogs":[5],"outside":[]}],"offsets":[{"group":"g","partition":0,"offset":1,"metadata":"m"}],"localGroups":["l"]}}""";

    private static final String STORED_DECISION = """
            {"topics":{"a":{"generation":1,"rewind":{"partitions":{"0":{"end":5,"lastEpoch":2,"commits":[6]}},"open":false}}},
             "offsets":[{"group":"g","topic":"a","partition":0,"offset":1,"metadata":"m"}],"groups":["g"],"localGroups":[],
             "point":{"atMs":1,"extraLossMs":2,"undoneTransactions":3,"truncatedPartitions":4,"truncatedOffsets":5,
              "tornTransactions":6,"torn":["t"],"changedOffsets":7,"notCovered":[]},"expiresMs":8}""";

    private StoredEntries journal = new StoredEntries(Long.MAX_VALUE);

    private static Round round(long atMs, @Nullable String baseMetadata) {
        Round.Base base = baseMetadata == null
                ? null
                : new Round.Base(
                        List.of(new Round.Topic("a", FIRST, 1, 1)),
                        List.of(0L),
                        List.of(),
                        baseMetadata
                                .lines()
                                .map(line -> new Round.Offset("g", 0, 1, line))
                                .toList(),
                        List.of());
        return new Round(atMs, List.of(0L), List.of(), List.of(), List.of(), List.of(0L), base);
    }

    private void take(String key, byte[] value) {
        journal.take(key, value);
    }

    private void write(UUID writer, long number, boolean base) {
        JournalFormat.records(writer, number, round(writer.getLeastSignificantBits() * 10 + number, base ? "" : null))
                .forEach(this::take);
    }

    private List<List<Long>> times() {
        return journal.histories().stream()
                .map(history -> IntStream.rangeClosed(0, history.last())
                        .mapToObj(number -> history.round(number).atMs())
                        .toList())
                .toList();
    }

    @Test
    void readsAndWritesTheStoredFormat() {
        take("1/base/" + FIRST + "/0/0/1", STORED_BASE.getBytes(UTF_8));
        take("1/decision/" + SECOND + "/0/0/1", STORED_DECISION.getBytes(UTF_8));
        assertThat(JournalFormat.records(FIRST, 0, journal.histories().get(0).round(0)))
                .hasEntrySatisfying(
                        "1/base-2/" + FIRST + "/0/0/1",
                        json -> assertThat(new String(json, UTF_8))
                                .isEqualToIgnoringWhitespace(
                                        STORED_BASE.replace("]}}", "],\"absent\":null,\"checkpoint\":null}}")));
        assertThat(JournalFormat.records(journal.contents.decisions().get(0)).values())
                .singleElement()
                .satisfies(json -> assertThat(new String(json, UTF_8)).isEqualToIgnoringWhitespace(STORED_DECISION));
    }

    @Test
    void theNewestRefusalEntrySurvivesLaterRecordingsAndTheMemoryLimit() {
        journal = new StoredEntries(500);
        write(FIRST, 0, true);
        assertThat(journal.contents.refusal()).isEmpty();
        JournalFormat.records(new JournalFormat.Refusal("older")).forEach(this::take);
        assertThat(journal.contents.refusal()).contains(new JournalFormat.Refusal("older"));
        take("1/refusal/" + new UUID(0, 3) + "/0/0/1", "{\"reason\":\"stored\"}".getBytes(UTF_8));
        IntStream.range(0, 6).forEach(number -> write(SECOND, number, true));
        assertThat(journal.contents.refusal()).contains(new JournalFormat.Refusal("stored"));
    }

    @Test
    void aHistoryStartsAtABaseHasOneWriterAndEndsAtALostRound() {
        write(FIRST, 0, false);
        write(FIRST, 1, true);
        write(SECOND, 0, true);
        write(FIRST, 2, false);
        write(SECOND, 1, true);
        write(FIRST, 4, false);
        write(FIRST, 5, true);
        assertThat(times()).containsExactly(List.of(15L), List.of(20L, 21L), List.of(11L, 12L));
    }

    @Test
    void aWriterContinuesFromTheLastBaseOfAnotherWhoseLaterRoundsRemainUsable() {
        write(FIRST, 0, true);
        write(FIRST, 1, false);
        write(FIRST, 2, true);
        write(FIRST, 3, false);
        JournalFormat.records(SECOND, 0, following(new Round.EntryId(FIRST.toString(), 2)))
                .forEach(this::take);
        write(SECOND, 1, false);
        write(FIRST, 4, false);
        assertThat(times()).containsExactly(List.of(10L, 11L, 12L, 20L, 21L), List.of(10L, 11L, 12L, 13L, 14L));
    }

    @Test
    void aWriterThatFollowsAnOlderBaseStartsARecording() {
        write(FIRST, 0, true);
        write(FIRST, 1, true);
        JournalFormat.records(SECOND, 0, following(new Round.EntryId(FIRST.toString(), 0)))
                .forEach(this::take);
        assertThat(times()).containsExactly(List.of(20L), List.of(10L, 11L));
    }

    private static Round following(Round.EntryId entry) {
        Round.Checkpoint checkpoint = new Round.Checkpoint("s", "r", List.of(0L), List.of(0L), 0, List.of(), entry);
        return round(20, null)
                .with(new Round.Base(
                        List.of(new Round.Topic("a", FIRST, 1, 1)),
                        List.of(0L),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        checkpoint));
    }

    @Test
    void aRepeatedEntryDoesNotEndItsRecording() {
        write(FIRST, 0, true);
        write(FIRST, 1, false);
        write(FIRST, 1, false);
        write(FIRST, 2, false);
        assertThat(times()).containsExactly(List.of(10L, 11L, 12L));
    }

    @Test
    void aLargeEntryIsSplitAndCountsOnlyIfItIsWhole() {
        Round large = round(1, ("x".repeat(30_000) + "\n").repeat(40));
        Map<String, byte[]> parts = JournalFormat.records(FIRST, 0, large);
        assertThat(parts).hasSize(3);
        parts.entrySet().stream()
                .filter(part -> !part.getKey().endsWith("/1/3"))
                .forEach(part -> take(part.getKey(), part.getValue()));
        assertThat(journal.histories()).isEmpty();
        parts.forEach(this::take);
        assertThat(journal.histories()).map(history -> history.round(0)).containsExactly(large);
    }

    @Test
    void theOldestRoundsAreDroppedAtTheMemoryLimit() {
        journal = new StoredEntries(600);
        IntStream.range(0, 6).forEach(number -> write(FIRST, number, number % 2 == 0));
        assertThat(times()).containsExactly(List.of(14L, 15L));
    }

    @Test
    void foreignAndDamagedRecordsAreSkippedAndUnknownVersionsRejected() {
        take("hello", new byte[0]);
        assertThat(journal.contents.reader.takeSkipped()).isPresent();
        assertThatThrownBy(() -> take("2/base/" + FIRST + "/0/0/1", new byte[0]))
                .hasMessageContaining("format version 2; accepted: 1");
        take("1/base/" + FIRST + "/0/0/1", "{\"atMs\":1}".getBytes(UTF_8));
        assertThat(journal.histories()).isEmpty();
        assertThat(journal.contents.reader.takeSkipped()).get().asString().contains(FIRST.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'partitions':1}        | 'partitions':2000000000}",
                "'partitions':1}        | 'partitions':2}",
                "'name':'a'             | 'name':'a b'",
                "'floors':[2]           | 'floors':[]",
                "'ends':[9]             | 'ends':[-9]",
                "'starts':[0]           | 'starts':[null]",
                "'partitions':[0]       | 'partitions':[1]",
                "'partition':0          | 'partition':-1",
                "'offset':1             | 'offset':-2",
                "'offset':1,            | ",
                "'id':'t',              | ",
                "'group':'g'            | 'group':null",
                "'base':{               | 'other':{"
            },
            quoteCharacter = '`')
    void aMalformedBaseIsSkippedAndOtherRecordingsRemain(String valid, @Nullable String malformed) {
        write(SECOND, 0, true);
        take("1/base/" + FIRST + "/0/0/1", changed(STORED_BASE, valid, malformed));
        assertThat(times()).containsExactly(List.of(20L));
        assertThat(journal.contents.reader.takeSkipped()).isPresent();
    }

    private static byte[] changed(String json, String valid, @Nullable String malformed) {
        assertThat(json).contains(valid.replace('\'', '"'));
        return json.replace(valid.replace('\'', '"'), malformed == null ? "" : malformed.replace('\'', '"'))
                .getBytes(UTF_8);
    }

    @Test
    void aMalformedRoundEndsItsHistoryLikeALostOne() {
        write(FIRST, 0, true);
        take("1/round/" + FIRST + "/1/0/1", "null".getBytes(UTF_8));
        write(FIRST, 2, false);
        write(FIRST, 3, true);
        take("1/base/" + FIRST + "/4/0/1", changed(STORED_BASE, "'name':'a'", "'name':'b'"));
        assertThat(times()).containsExactly(List.of(13L), List.of(10L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'topic':'a'     | 'topic':'payroll'",
                "'partition':0   | 'partition':1",
                "'offset':1      | 'offset':6",
                "'offset':1      | 'offset':-1",
                "'end':5         | 'end':-5",
                "'open':false    | 'open':true",
                "'rewind'        | 'other'",
                "'point'         | 'other'",
                "'torn':['t']    | 'torn':['\\n']"
            },
            quoteCharacter = '`')
    void aMalformedDecisionDoesNotHideAnother(String valid, String malformed) {
        take("1/decision/" + FIRST + "/0/0/1", STORED_DECISION.getBytes(UTF_8));
        take("1/decision/" + SECOND + "/0/0/1", changed(STORED_DECISION, valid, malformed));
        assertThat(journal.contents.decisions()).hasSize(1);
        assertThat(journal.contents.reader.takeSkipped()).isPresent();
    }

    @Test
    void aDamagedRefusalEntryStillAppliesAndALongOneIsShortened() {
        take("1/refusal/" + FIRST + "/0/0/1", "{}".getBytes(UTF_8));
        assertThat(journal.contents.refusal()).isPresent();
        JournalFormat.records(new JournalFormat.Refusal("x".repeat(100_000))).forEach(this::take);
        assertThat(journal.contents.refusal().orElseThrow().reason()).hasSizeBetween(2_000, 2_100);
    }

    @Test
    void decisionsAndIncompleteEntriesAreBounded() {
        journal = new StoredEntries(2 << 20);
        for (int writer = 0; writer < 10_000; writer++) {
            take("1/decision/" + new UUID(1, writer) + "/0/0/1", STORED_DECISION.getBytes(UTF_8));
        }
        assertThat(journal.contents.decisions()).hasSizeBetween(1, 5_000);

        List<Map.Entry<String, byte[]>> parts =
                List.copyOf(JournalFormat.records(FIRST, 0, round(1, ("x".repeat(30_000) + "\n").repeat(20)))
                        .entrySet());
        take(parts.get(0).getKey(), parts.get(0).getValue());
        for (int writer = 0; writer < 4; writer++) {
            take(
                    "1/base/" + new UUID(1, writer) + "/0/0/999999999",
                    parts.get(0).getValue());
        }
        take(parts.get(1).getKey(), parts.get(1).getValue());
        assertThat(journal.histories()).isEmpty();
        parts.forEach(part -> take(part.getKey(), part.getValue()));
        assertThat(journal.histories()).hasSize(1);
    }

    @Test
    void damagedEntriesAreSkippedOrCanBePlanned() {
        int accepted = new HostileInput("entries of a journal", 300, 64 << 20)
                .feed(
                        random -> TextMutations.of(random.nextBoolean() ? STORED_BASE : STORED_DECISION, random),
                        json -> {
                            journal = new StoredEntries(1 << 20);
                            take("1/decision/" + SECOND + "/0/0/1", json.getBytes(UTF_8));
                            IntStream.range(0, 3)
                                    .forEach(number ->
                                            take("1/base/" + FIRST + "/" + number + "/0/1", json.getBytes(UTF_8)));
                            return journal.histories().stream()
                                                    .filter(JournalFormatTest::hasPlan)
                                                    .count()
                                            + journal.contents.decisions().size()
                                    > 0;
                        });
        assertThat(accepted).isPositive();
    }

    private static boolean hasPlan(History history) {
        try {
            new Planner(
                            history,
                            Map.of(0, new Tail(0, 0, false, 9, 1, List.of(), -1, 9, PlainRecords.NONE)),
                            group -> true,
                            group -> true,
                            partition -> Deletion.RETENTION,
                            new Ordering(List.of(), Map.of(), 0))
                    .plan();
            return true;
        } catch (NoRecoveryPoint e) {
            return false;
        }
    }
}
