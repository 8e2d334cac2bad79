// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.codec.ExportFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request that a released server has run must not run again when it is retried after an upgrade. */
final class StoredReceiptTest {
    @ParameterizedTest
    @ValueSource(strings = {"f10ab265", "72530212", "bdbdbe06", "a52cd787"})
    void theReceiptOfAReleasedServerIsFoundByItsKeyAndReadCompletely(String release) throws IOException {
        List<String> lines =
                Files.readAllLines(Path.of("../it/src/test/resources/releases", release, "export-of-a-cluster.jsonl"));
        ExportFormat format = new ExportFormat();
        StateView view = new StateView();
        for (String line : lines.subList(1, lines.size())) {
            view.apply(format.record(line));
        }
        String id = Operations.id("User:ANONYMOUS", "archive", "before-the-upgrade");

        Receipt receipt = Receipt.read(view, "archive", id).orElseThrow();

        RecordValue.Outcome outcome = (RecordValue.Outcome)
                view.get(new RecordKey.OperationOutcome("archive", id)).orElseThrow();
        JsonNode stored = Json.MAPPER.readTree(outcome.details().get("api.receipt"));
        JsonNode operation = Json.MAPPER.valueToTree(receipt.operation());
        assertThat(receipt.operation().state()).isEqualTo(OperationReport.State.SUCCEEDED);
        assertThat(receipt.fingerprint()).isEqualTo(stored.path("fingerprint").asText());
        assertThat(operation.properties())
                .containsAll(stored.required("operation").properties());
    }
}
