// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.codec.Decoded.Known;
import io.kmirrord.model.codec.Decoded.Unreadable;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records that any writer can put into the state topic, and that no reader accepts. */
final class RecordRulesTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;

    private static final String MIRROR =
            "{\"type\":\"Mirror\",\"v\":1,\"config\":{},\"includes\":[],\"excludes\":[],\"started\":[],"
                    + "\"sourceClusterId\":null,\"sinceGeneration\":1,\"deleted\":false,\"atMs\":1}";

    private final StateCodec codec = new StateCodec();

    private Decoded decode(String key, String value) {
        return codec.decode(key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8), NOW);
    }

    private String refusal(String key, String value) {
        return decode(key, value) instanceof Unreadable it ? it.detail() : "accepted";
    }

    private Decoded decode(StateRecord record) {
        return codec.decode(codec.encode(record.key()), codec.encode(record.value()), NOW);
    }

    private static String mirrorKey(String name) {
        return "{\"type\":\"Mirror\",\"v\":1,\"mirror\":" + name + ",\"revision\":1,\"operationId\":\"op\"}";
    }

    @Test
    void aNullKeyComponentIsRejected() {
        assertThat(refusal(
                        "{\"type\":\"Mirror\",\"v\":1,\"mirror\":\"x\",\"revision\":1,\"operationId\":null}", MIRROR))
                .isEqualTo("operationId is null; accepted: a value");
        assertThat(refusal(mirrorKey("null"), MIRROR)).startsWith("mirror is null");
        assertThat(refusal(
                        "{\"type\":\"MirrorTopic\",\"v\":1,\"mirror\":\"x\",\"topic\":null,\"generation\":1,\"revision\":0,"
                                + "\"operationId\":\"op\"}",
                        "{\"type\":\"MirrorTopic\",\"v\":1,\"topicId\":null,\"desired\":\"MIRRORING\","
                                + "\"overwriteLocal\":true,\"confirmCut\":true,\"seenEnds\":{},\"atMs\":1}"))
                .startsWith("topic is null");
        assertThat(decode(mirrorKey("\"west\""), MIRROR)).isInstanceOf(Known.class);
    }

    @ParameterizedTest
    @CsvSource({"../../pwned", "a;b", "..", "''", "a/b", "a b", "a\\nb", "a\\u001b[2Jb"})
    void aMirrorNameWithPathTraversalIsRejected(String name) {
        assertThat(decode(mirrorKey("\"" + name + "\""), MIRROR)).isInstanceOf(Unreadable.class);
    }

    @Test
    void topicAndSalvageNamesAreAlsoCheckedInsideValues() {
        RecordValue.Salvage salvage = new RecordValue.Salvage(
                "../x",
                new UUID(1, 2),
                0,
                17,
                12,
                SalvageReason.PREPARING,
                "cluster-a",
                60,
                80,
                2,
                18,
                1_234,
                9,
                4,
                "host",
                "/var/lib/kmirrord/salvage/1",
                9_000,
                SalvageOrigin.NONE);
        assertThat(decode(new StateRecord(new RecordKey.Salvage("west", "orders-0/1"), salvage))
                        .toString())
                .contains("topic is '../x'");
        assertThat(decode(new StateRecord(
                                new RecordKey.Request("west", "r1"),
                                new DaemonRequest.SalvagePruneRequest(1, List.of("../../etc/1"), 9)))
                        .toString())
                .contains("salvageIds is '../../etc/1'");
    }

    @Test
    void aKeyInANonCanonicalEncodingIsRejected() {
        String spaced = mirrorKey("\"west\"").replace(",\"revision\"", ", \"revision\"");
        assertThat(refusal(spaced, MIRROR)).contains("not in kmirrord's canonical form");
        assertThat(refusal(mirrorKey("\"west\"").replace("}", ",\"more\":1}"), MIRROR))
                .contains("not in kmirrord's canonical form");
    }

    @Test
    void aMonotonicNumberLeavesRoomForTheNext() {
        assertThat(decode(beat(Long.MAX_VALUE))).isInstanceOf(Unreadable.class);
        assertThat(decode(beat(NOW + DAY + 1)).toString()).contains("check the clock of the host");
        assertThat(decode(beat(NOW + DAY))).isInstanceOf(Known.class);
        for (long generation : List.of(0L, NOW + 2 * DAY, Long.MAX_VALUE)) {
            assertThat(decode(new StateRecord(
                            new RecordKey.MirrorTopic("west", "a", generation, 1, "op"),
                            new RecordValue.MirrorTopic(
                                    null,
                                    io.kmirrord.statemachine.Desired.STOPPED,
                                    false,
                                    false,
                                    Map.of(),
                                    Map.of(),
                                    1))))
                    .as("generation %s", generation)
                    .isInstanceOf(Unreadable.class);
        }
        for (int revision : List.of(-1, 1_000_000_000, Integer.MAX_VALUE)) {
            assertThat(decode(new StateRecord(
                            new RecordKey.Mirror("west", revision, "op"),
                            new RecordValue.Mirror(Map.of(), List.of(), List.of(), null, 1, false, 1))))
                    .as("revision %s", revision)
                    .isInstanceOf(Unreadable.class);
        }
    }

    private static StateRecord beat(long beat) {
        return new StateRecord(new RecordKey.Heartbeat(4), new RecordValue.Heartbeat(beat, "h", "9", true, NOW, ""));
    }

    @Test
    void decodedTextsArePrintable() {
        RecordValue.Heartbeat forged =
                new RecordValue.Heartbeat(1, "h\n2026-10-01 ERROR gone", "\u001b[2J", true, 5, "\u202egnorw");
        Known read = (Known) decode(new StateRecord(new RecordKey.Heartbeat(4), forged));
        assertThat(read.record().value())
                .isEqualTo(new RecordValue.Heartbeat(
                        1, "h\\n2026-10-01 ERROR gone", "\\u001b[2J", true, 5, "\\u202egnorw"));
        RecordValue.Outcome lines =
                new RecordValue.Outcome(true, "done", 1, 1, Map.of("topics", "[\"a\"]\n[\"b\u0007\"]\n"));
        Known outcome = (Known) decode(new StateRecord(new RecordKey.RequestOutcome("west", "r"), lines));
        assertThat(outcome.record().value())
                .isEqualTo(new RecordValue.Outcome(true, "done", 1, 1, Map.of("topics", "[\"a\"]\n[\"b\\u0007\"]\n")));
    }

    @Test
    void aWriterRejectsRecordsThatReadersWouldReject() {
        StateRecord record = new StateRecord(new RecordKey.Request("a;b", "r"), new DaemonRequest.SyncRequest(1));
        assertThatThrownBy(() -> StateCodec.checked(record))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("mirror is 'a;b'; accepted: a mirror's name");
    }

    @Test
    void aTopicWithoutTransactionsIsLinkedToNothing() {
        RecordKey key = new RecordKey.TransactionUse("west", "orders");
        StateRecord plain = new StateRecord(key, TransactionUse.none(5, NOW));
        assertThat(((Known) decode(StateCodec.checked(plain))).record()).isEqualTo(plain);
        assertThatThrownBy(() -> StateCodec.checked(new StateRecord(key, new TransactionUse(5, true, "a b", NOW))))
                .hasMessage("linkedTo is 'a b'; accepted: a topic's name, or nothing");
    }

    /** The annotations are only on the test class path. */
    @Test
    void theNullableFieldsMatchTheAnnotations() {
        Set<Class<?>> seen = new HashSet<>();
        visit(RecordKey.class, seen);
        visit(RecordValue.class, seen);
        assertThat(seen).hasSizeGreaterThan(50);
    }

    private static void visit(Type type, Set<Class<?>> seen) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(argument -> visit(argument, seen));
        }
        if (!(type instanceof Class<?> known) || !seen.add(known)) {
            return;
        }
        if (known.isSealed()) {
            Arrays.stream(known.getPermittedSubclasses()).forEach(permitted -> visit(permitted, seen));
        }
        if (known.isRecord()) {
            for (RecordComponent component : known.getRecordComponents()) {
                assertThat(RecordRules.mayBeNull(component))
                        .as(component.getDeclaringRecord() + "." + component.getName())
                        .isEqualTo(component.getAnnotatedType().isAnnotationPresent(Nullable.class));
                visit(component.getGenericType(), seen);
            }
        }
    }
}
