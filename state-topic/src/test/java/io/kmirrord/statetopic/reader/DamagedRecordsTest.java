// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/** Feeds corrupt records of every type to the view: every query still succeeds, and another mirror is unaffected. */
final class DamagedRecordsTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final Path RECORDS =
            Path.of("..", "statemachine", "src", "test", "resources", "io/kmirrord/model/codec/records.jsonl");

    /** The view is recreated after this many inputs. */
    private static final int OF_A_VIEW = 100;

    private static final StateRecord BYSTANDER = new StateRecord(
            new RecordKey.Mirror("bystander", 1, "op"),
            new RecordValue.Mirror(Map.of(), List.of("a"), List.of(), null, 1, false, 1));

    /** A record in UTF-8. */
    private record Input(ByteBuffer key, ByteBuffer value) {
        @Override
        public String toString() {
            return StandardCharsets.UTF_8.decode(key.duplicate()) + " "
                    + StandardCharsets.UTF_8.decode(value.duplicate());
        }
    }

    private final StateCodec codec = new StateCodec();
    private RecordIntake intake = new RecordIntake();
    private int taken;

    @Test
    void noRecordStopsAReader() throws IOException {
        List<String> valid = Files.readAllLines(RECORDS).stream()
                .filter(line -> !line.endsWith(" null"))
                .toList();
        int accepted = new HostileInput("state records", 8_000, 16 << 20)
                .feed(random -> damaged(valid.get(random.nextInt(valid.size())), random), this::isAccepted);
        assertThat(accepted).isPositive();
    }

    private static Input damaged(String line, RandomGenerator random) {
        int end = line.indexOf("} {") + 1;
        String key = line.substring(0, end);
        String value = line.substring(end + 1);
        boolean keyToo = random.nextInt(3) == 0;
        boolean valueToo = !keyToo || random.nextBoolean();
        return new Input(bytes(key, keyToo, random), bytes(value, valueToo, random));
    }

    private static ByteBuffer bytes(String text, boolean damaged, RandomGenerator random) {
        return ByteBuffer.wrap(damaged ? TextMutations.utf8(text, random) : text.getBytes(StandardCharsets.UTF_8));
    }

    private boolean isAccepted(Input input) throws IOException {
        if (taken++ % OF_A_VIEW == 0) {
            intake = new RecordIntake();
            intake.take(List.of(
                    record(codec.encode(BYSTANDER.key()), Objects.requireNonNull(codec.encode(BYSTANDER.value())))));
        }
        boolean accepted = !intake.take(
                        List.of(record(input.key().array(), input.value().array())))
                .isEmpty();
        askEverything(intake.view());
        assertThat(intake.view().mirror("bystander")).contains((RecordValue.Mirror) BYSTANDER.value());
        assertThat(intake.skipped().texts())
                .allMatch(text -> text.equals(Printable.line(text)) && text.length() < 1_000);
        return accepted;
    }

    private ConsumerRecord<byte[], byte[]> record(byte[] key, byte[] value) {
        // The partition that a forger would choose.
        int partition = codec.decode(key, null) instanceof Decoded.Known known
                ? StatePartitions.of(known.record().key())
                : 0;
        return new ConsumerRecord<>(
                "t",
                partition,
                taken,
                NOW,
                TimestampType.LOG_APPEND_TIME,
                key.length,
                value.length,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    private static void askEverything(StateView view) {
        for (String mirror : view.mirrors()) {
            view.mirror(mirror).ifPresent(it -> MirrorSettings.usable(it.config()));
            view.topics(mirror).forEach((topic, desired) -> view.desiredByMirrors(topic));
            assertThat(view.highestGeneration(mirror)).isLessThan(Long.MAX_VALUE - NOW);
            view.openRequests(mirror, NOW);
            view.outcomes(mirror);
            view.lineages(mirror);
            view.groupSyncs(mirror);
            view.shareGroupSyncs(mirror);
            view.configSyncs(mirror);
            view.aclSyncs(mirror);
            view.newestSyncReports(mirror);
        }
        view.partitions().forEach(id -> {
            view.partition(id);
            view.beaten(id);
        });
        view.heartbeats();
        view.salvages();
        view.openRequests(DaemonRequest.SalvagePruneRequest.class, 4, NOW);
        view.openRequests(DaemonRequest.CheckRequest.class, 3, NOW);
    }
}
