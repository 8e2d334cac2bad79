// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A journal that a released daemon recorded can be read completely. */
final class StoredJournalTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @ValueSource(strings = {"e9b468cb", "bea5797e", "f10ab265", "72530212", "bdbdbe06", "a52cd787"})
    void everyRoundIsReadWithAllItsValues(String release) throws IOException {
        List<String[]> stored =
                Files.readAllLines(Path.of("../it/src/test/resources/releases", release, "journal.tsv")).stream()
                        .map(line -> line.split("\t", -1))
                        .toList();
        StoredEntries reader = new StoredEntries(Long.MAX_VALUE);
        stored.forEach(record -> reader.take(record[0], record[1].getBytes(UTF_8)));

        assertThat(reader.histories()).singleElement().matches(history -> history.last() == stored.size() - 1);
        for (int number = 0; number < stored.size(); number++) {
            String key = stored.get(number)[0];
            UUID writer = UUID.fromString(key.split("/", -1)[2]);
            byte[] written = JournalFormat.records(
                            writer, number, reader.histories().get(0).round(number))
                    .get(key.replaceFirst("/(base|round)/", "/$1-2/"));
            assertThat(written).as(key).isNotNull();
            requireKept(JSON.readTree(stored.get(number)[1]), JSON.readTree(written));
        }
    }

    /** A later release may add fields. */
    private static void requireKept(JsonNode stored, JsonNode current) {
        if (stored.isObject()) {
            stored.properties().forEach(field -> requireKept(field.getValue(), current.path(field.getKey())));
        } else if (stored.isArray()) {
            assertThat(current.size()).as("%s", stored).isEqualTo(stored.size());
            for (int index = 0; index < stored.size(); index++) {
                requireKept(stored.path(index), current.path(index));
            }
        } else {
            assertThat(current.toString()).isEqualTo(stored.toString());
        }
    }
}
