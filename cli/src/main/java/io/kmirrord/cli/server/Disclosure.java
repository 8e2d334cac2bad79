// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Json;
import io.kmirrord.cli.plan.StopDetails;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statemachine.view.DaemonRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a document to what a caller who is not an administrator may see. Numbers and flags stay, so totals and health describe the
 * whole mirror. Every other field must be listed here, so a field that a report gains is left out until it has been classified. Pure.
 *
 * @param mirror that the current part of the document is about
 * @param quotesCoordinator see {@link Input#quotesCoordinator}; the names in such sentences are unknown, so all are withheld
 */
record Disclosure(Visibility visible, String mirror, boolean quotesCoordinator) {
    static final String WITHHELD = "(withheld)";

    /** Codes, times, ids, fixed sentences, and counts by code. */
    private static final Set<String> NAMELESS = words(
            "arrived asOf at by certainty cluster code commit consequence desired destination destinationClusterId effect health heldSince"
                    + " host id job kind lastSign nextRetry notSyncedCounts number phase previousState severity since source sourceAwaySince"
                    + " sourceClusterId state states status topicId trend url verb verdict version wished");

    /** Objects, topic or partition names, and arrays of them. */
    private static final Set<String> NESTED = words(
            "daemons differences enforced excludes failure finding findings gaps left limits loss mirrors missingTopics notCompared offsetGaps"
                    + " operations partitions problems recoveryPoint recoverySets results rpo rpoBounds scope sets topics total");

    private static final Set<String> SENTENCES =
            words("detail difference includes message note notes problem remedy steps text uncounted whatToDo");
    private static final Set<String> SHOWN_SETTINGS =
            Set.of(SourceSettings.PROFILE, TopicNames.PREFIX, TopicNames.SOURCE_PREFIX);
    private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]*");
    private static final Pattern SCALAR = Pattern.compile("-?[0-9]+|true|false");

    private static Set<String> words(String text) {
        return Set.of(text.split(" ", -1));
    }

    JsonNode apply(Object document) {
        return object(Json.MAPPER.valueToTree(document));
    }

    private ObjectNode object(JsonNode whole) {
        Disclosure inner = new Disclosure(visible, whole.path("mirror").asText(mirror), quotesCoordinator);
        ObjectNode shown = Json.MAPPER.createObjectNode();
        whole.properties()
                .forEach(one -> Optional.ofNullable(inner.field(whole, one.getKey(), one.getValue()))
                        .ifPresent(value -> shown.set(one.getKey(), value)));
        if (whole.has("scope") && whole.has("remedy")) {
            // The specific remedy of a finding can quote the coordinator.
            shown.put(
                    "remedy",
                    Stream.of(FindingCode.values())
                            .filter(code ->
                                    code.name().equals(whole.path("code").asText()))
                            .map(code -> code.remedy(inner.mirror))
                            .findFirst()
                            .orElse(WITHHELD));
        }
        return shown;
    }

    private @Nullable JsonNode field(JsonNode parent, String name, JsonNode value) {
        if (value.isNumber() || value.isBoolean() || NAMELESS.contains(name)) {
            return value;
        }
        if (NESTED.contains(name)) {
            return nested(value);
        }
        if (SENTENCES.contains(name)) {
            return sentences(value);
        }
        return switch (name) {
            // An element with a hidden name has been dropped as a whole.
            case "mirror", "topic" -> value;
            case "name" -> parent.has("kind") || parent.has("effect") ? value : null;
            case "reason" -> CODE.matcher(value.asText()).matches() ? value : sentences(value);
            case "result" -> value.isObject() ? object(value) : sentences(value);
            // Those of describe are about the whole state topic.
            case "warnings" ->
                parent.has("mirror") ? sentences(value) : quoting().sentences(value);
            case "notSynced" -> quoting().nested(value);
            // These are about another cluster's mirror, whose topics are not known here.
            case "onSource", "unfinishedSwitchovers" -> quoting().nested(value);
            case "error" -> error(value);
            case "config" -> entries(value, key -> key, Disclosure::setting);
            case "details" ->
                entries(
                        value,
                        key -> isLabel(key) ? key : sentence(key),
                        (key, text) -> isScalar(text) || key.equals(DaemonRequest.StartPreview.REJECTED)
                                ? text
                                : sentences(text));
            case "blocked" ->
                value.isObject() ? entries(value, this::sentence, (key, names) -> nested(names)) : nested(value);
            case "openTransactions" ->
                entries(value, key -> visible.showsName(key) ? key : WITHHELD, (key, offset) -> offset);
            default -> null;
        };
    }

    private Disclosure quoting() {
        return new Disclosure(visible, mirror, true);
    }

    private JsonNode nested(JsonNode value) {
        if (value.isArray()) {
            return Json.MAPPER
                    .createArrayNode()
                    .addAll(value.valueStream()
                            .filter(this::isVisible)
                            .map(this::nested)
                            .toList());
        }
        if (value.isObject()) {
            return object(value);
        }
        return isVisible(value) ? value : TextNode.valueOf(WITHHELD);
    }

    private boolean isVisible(JsonNode element) {
        if (element.isTextual()) {
            return visible.showsName(element.asText());
        }
        if (element.has("kind")) {
            return element.path("kind").asText().equals("topic")
                    && visible.topics().contains(element.path("name").asText());
        }
        return (!element.has("mirror")
                        || visible.mirrors().contains(element.path("mirror").asText()))
                && (!element.has("topic")
                        || visible.topics().contains(element.path("topic").asText()));
    }

    private JsonNode sentences(JsonNode value) {
        return value.isArray()
                ? Json.MAPPER
                        .createArrayNode()
                        .addAll(value.valueStream()
                                .map(this::sentences)
                                .distinct()
                                .toList())
                : TextNode.valueOf(sentence(value.asText()));
    }

    private String sentence(String text) {
        // The findings about recovery points quote the coordinator in every report.
        boolean quotes = quotesCoordinator || text.contains("recovery point");
        return text.isEmpty() || (!quotes && visible.showsText(mirror, text)) ? text : WITHHELD;
    }

    private static JsonNode setting(String key, JsonNode value) {
        return isScalar(value) || SHOWN_SETTINGS.contains(key) || AccessRules.OWNER_SETTINGS.contains(key)
                ? value
                : TextNode.valueOf(WITHHELD);
    }

    private static boolean isScalar(JsonNode value) {
        return SCALAR.matcher(value.asText()).matches();
    }

    /** Other keys of details can contain a name. */
    private static boolean isLabel(String key) {
        return Set.of(
                        DaemonRequest.StartPreview.REJECTED,
                        StopDetails.ABORTED,
                        StopDetails.MISSING,
                        StopDetails.LOSS,
                        ChangeReport.LEFT_BEHIND,
                        ChangeReport.NOT_CONSISTENT)
                .contains(key);
    }

    private static JsonNode entries(
            JsonNode map, UnaryOperator<String> keys, BiFunction<String, JsonNode, JsonNode> values) {
        ObjectNode shown = Json.MAPPER.createObjectNode();
        map.properties()
                .forEach(one -> shown.set(keys.apply(one.getKey()), values.apply(one.getKey(), one.getValue())));
        return shown;
    }

    /** Replaces a withheld message with that of the error's catalogue entry. */
    private JsonNode error(JsonNode whole) {
        Optional<CliError> known = Stream.of(CliError.values())
                .filter(one -> one.number().equals(whole.path("number").asText()))
                .findFirst();
        // These repeat the caller's input. To withhold only the names that exist would reveal them.
        if (known.equals(Optional.of(CliError.BAD_SETTINGS))) {
            return whole;
        }
        ObjectNode shown = object(whole);
        known.filter(error -> shown.valueStream().anyMatch(text -> text.asText().equals(WITHHELD)))
                .ifPresent(error -> shown.put(
                                "message",
                                error.text()
                                        .replace("mirror '%s'", "mirror '" + mirror + "'")
                                        .replaceAll("(%s)+", WITHHELD))
                        .put("whatToDo", error.remedy()));
        return shown;
    }
}
