// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replay finds the records in the salvage of every release. */
final class StoredSalvagesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"888f127", "f57735e0", "e9b468cb", "bea5797e", "f10ab265", "72530212", "bdbdbe06", "a52cd787"})
    void bothRecordsAreReplayed(String release) throws IOException {
        Path log = Path.of("../it/src/test/resources/releases", release, "salvage/west/orders-0/17-12-2.log");
        // The manifest has the path on the host that wrote it.
        String manifest = Files.readString(Path.of(log + SalvageManifest.SUFFIX))
                .replaceFirst(
                        "\"path\":\"[^\"]*\"",
                        "\"path\":\"" + log.toAbsolutePath().normalize() + "\"");
        RecordValue.Salvage salvage = SalvageManifest.parse(manifest).value();
        LostRecords lost = LostRecords.of(
                new SelectedSalvage("id", salvage, Optional.empty(), List.of(), false, LostRecords.ALL_EPOCHS),
                new LostRange(40, 0, EpochBlocks.BLOCK),
                LostRecords.ALL_EPOCHS,
                _ -> false,
                new AbortedAtStop(Map.of(), true),
                line -> {});
        List<Long> replayed = new ArrayList<>();
        lost.forEach(line -> {}, (record, leaderEpoch) -> replayed.add(record.offset()));
        assertThat(replayed).containsExactly(40L, 41L);
    }
}
