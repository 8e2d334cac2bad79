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
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.model.view.ApiReceipts;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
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
 * @param leaseEndMs wall clock until which an operation without a result counts as running; 0 in the receipts of 0.4.0
 */
record Receipt(String fingerprint, boolean quotesCoordinator, OperationReport operation, long leaseEndMs) {
    /** It only decides between RUNNING and UNKNOWN: no server takes over an operation. */
    static final Duration LEASE = Duration.ofSeconds(30);

    /** Every daemon keeps the history in memory. */
    private static final int MAX_CHARACTERS = 8 << 10;

    private static final int MAX_TEXT = 1_000;

    static Optional<Receipt> read(StateView view, String mirror, String id) {
        return view.get(new RecordKey.OperationOutcome(mirror, id))
                .map(value -> ((RecordValue.Outcome) value).details().get(ApiReceipts.KEY))
                .map(Receipt::decode)
                .or(() -> view.get(new RecordKey.Operation(mirror, id)).flatMap(Receipt::ofClaim));
    }

    /** Returns the history entry with which a server competes for the request. It has a nonce and this receipt instead of topics. */
    StateRecord claim(Stamp stamp, String nonce) {
        return stamp.operation(
                operation.mirror(), ApiReceipts.VERB, List.of(nonce, encode(Json.MAPPER.valueToTree(this))));
    }

    static boolean hasNonce(RecordValue claim, String nonce) {
        return ((RecordValue.Operation) claim).topics().contains(nonce);
    }

    /** Returns nothing for the entry of a command, or of a server of 0.4.0. */
    static Optional<Receipt> ofClaim(RecordValue claim) {
        RecordValue.Operation entry = (RecordValue.Operation) claim;
        return entry.verb().equals(ApiReceipts.VERB)
                ? entry.topics().stream().skip(1).findFirst().map(Receipt::decode)
                : Optional.empty();
    }

    /** Returns the receipt that is stored while the operation runs. Its state is UNKNOWN, for servers that do not support leases. */
    Receipt renewed(long nowMs) {
        return new Receipt(fingerprint, quotesCoordinator, operation.unknown(), nowMs + LEASE.toMillis());
    }

    /** Returns the effective state of a stored receipt at a given time. */
    Receipt asOf(long nowMs) {
        return operation.exitCode() != null
                ? this
                : with(nowMs < leaseEndMs ? operation.running() : operation.unknown());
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
        return new Receipt(fingerprint, quotesCoordinator, next, leaseEndMs);
    }

    /** @param repeated whether it is a failover that changed nothing; see {@link RepeatedFailovers} */
    StateRecord record(Stamp stamp, boolean repeated) {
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
                repeated
                        ? Map.of(ApiReceipts.KEY, json, RepeatedFailovers.KEY, "true")
                        : Map.of(ApiReceipts.KEY, json));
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
