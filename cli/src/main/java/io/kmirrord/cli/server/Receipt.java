// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kmirrord.cli.io.Json;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.statemachine.view.ApiReceipts;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The record of an accepted request. It is stored as the outcome of an entry in the mirror's history, so every release can read it and
 * it expires with that entry. Immutable.
 *
 * @param fingerprint of the route and the fields
 * @param quotesCoordinator see {@link Input#quotesCoordinator}
 */
record Receipt(String fingerprint, boolean quotesCoordinator, OperationReport operation) {

    /** Every daemon keeps the history in memory. */
    private static final int MAX_CHARACTERS = 8 << 10;

    private static final int MAX_TEXT = 1_000;

    static Optional<Receipt> read(StateView view, String mirror, String id) {
        return view.get(new RecordKey.OperationOutcome(mirror, id))
                .map(value -> ((RecordValue.Outcome) value).details().get(ApiReceipts.KEY))
                .map(Receipt::decode);
    }

    private static Receipt decode(String json) {
        try {
            return Json.MAPPER
                    .readerFor(Receipt.class)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The stored result of a request cannot be read", e);
        }
    }

    Receipt with(OperationReport next) {
        return new Receipt(fingerprint, quotesCoordinator, next);
    }

    StateRecord record(Stamp stamp) {
        ObjectNode tree = Json.MAPPER.valueToTree(this);
        ObjectNode stored = tree.withObjectProperty("operation");
        String json = encode(tree);
        for (int elements = 32; elements >= 0 && json.length() > MAX_CHARACTERS; elements -= 8) {
            shorten(stored.put("truncated", true), elements);
            json = encode(tree);
        }
        if (json.length() > MAX_CHARACTERS) {
            stored.remove("result");
            json = encode(tree);
        }
        return stamp.outcome(
                operation.mirror(),
                operation.state() == OperationReport.State.SUCCEEDED,
                operation.verb() + ": " + operation.state(),
                stamp.nowMs(),
                Map.of(ApiReceipts.KEY, json));
    }

    private static JsonNode shorten(JsonNode node, int elements) {
        if (node instanceof ArrayNode array) {
            // The partitions that are not done matter most.
            List<JsonNode> kept = array.valueStream()
                    .sorted(Comparator.comparing(
                            one -> one.path("arrived").asText().equals(GoalStatus.YES.name())))
                    .limit(elements)
                    .map(one -> shorten(one, elements))
                    .toList();
            return array.removeAll().addAll(kept);
        }
        node.properties().forEach(one -> one.setValue(shorten(one.getValue(), elements)));
        // At a word boundary, because a part of a hidden name would not be recognized.
        return node.asText().length() > MAX_TEXT
                ? TextNode.valueOf(node.asText().substring(0, node.asText().lastIndexOf(' ', MAX_TEXT) + 1) + "...")
                : node;
    }

    /** In printable ASCII, because readers of the state topic replace other characters. */
    private static String encode(JsonNode tree) {
        try {
            return Json.MAPPER
                    .writer()
                    .without(SerializationFeature.INDENT_OUTPUT)
                    .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .writeValueAsString(tree)
                    .replace("\177", "\\u007f");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A JSON tree is always writable", e);
        }
    }
}
