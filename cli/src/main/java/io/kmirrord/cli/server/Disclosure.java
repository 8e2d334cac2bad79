// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.drill.EndDrillRun;
import io.kmirrord.model.assessment.CommandTarget;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a document to the parts that a caller who is not an administrator may see. Numbers and flags stay, so totals and health describe
 * the whole mirror. Every other field must be listed here, so a field that a report gains is left out until it has been classified. Pure.
 *
 * @param mirror that the current part of the document is about
 * @param quotesCoordinator see {@link Input#quotesCoordinator}; the names in such sentences are unknown, so all are withheld
 */
record Disclosure(Visibility visible, String mirror, boolean quotesCoordinator) {
    static final String WITHHELD = "(withheld)";

    /** Codes, times, ids, fixed sentences, and counts by code. */
    private static final Set<String> NAMELESS = words(
            "active arrived asOf at by cause certainty cluster code commit consequence desired destination destinationClusterId effect health heldSince"
                    + " host id item job kind lastSign nextRetry notSyncedCounts number phase previousState risk severity since source sourceAwaySince"
                    + " sourceClusterId stage standby state states status topicId trend url verb verdict version ");

    /** Objects, topic or partition names, and arrays of them. */
    private static final Set<String> NESTED = words(
            "blockedBy daemons differences enforced excludes failure finding findings gaps items left limits loss mirrors missingTopics notCompared offsetGaps"
                    + " operations partitions problems readiness recoveryPoint recoverySets results rpo rpoBounds scope sets stages topics total");

    private static final Set<String> SENTENCES = words("detail difference includes message note problem uncounted");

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
        return shown;
    }

    private static Optional<FindingCode> finding(JsonNode object) {
        return Stream.of(FindingCode.values())
                .filter(code -> object.has("scope")
                        && code.name().equals(object.path("code").asText()))
                .findFirst();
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
            case "reason" -> CODE.matcher(value.asText()).matches() ? value : orCause(parent, value);
            case "result" ->
                value.isObject() ? object(value) : parent.path("ok").asBoolean() ? value : orCause(parent, value);
            case "text" -> text(parent, value);
            case "remedy" -> remedy(parent, value);
            // The other remedies of a source check are fixed sentences.
            case "whatToDo" -> parent.has("ok") && !printsGrant(value.asText()) ? value : sentences(value);
            // The steps of a readiness item name principals. The others are the command's own plan.
            case "steps" -> parent.has("risk") ? null : unquoted().sentences(value);
            case "notes" -> (isCompleteEndOfDrill(parent) ? unquoted() : this).sentences(value);
            // The warnings of describe are about the whole state topic.
            case "warnings" ->
                parent.has("mirror") ? sentences(value) : quoting().sentences(value);
            case "obstacles" -> quoting().sentences(value);
            case "notSynced" -> quoting().nested(value);
            // These are about another cluster's mirror, whose topics are not known on this cluster.
            case "onSource", "unfinishedSwitchovers" -> quoting().nested(value);
            // It can name the source's mirror and topics.
            case "next" -> quoting().sentences(value);
            case "error" -> error(value);
            case "config", "settings" -> entries(value, key -> key, Disclosure::setting);
            case "details" -> entries(value, this::detailKey, this::detail);
            case "blocked" ->
                value.isObject() ? entries(value, this::sentence, (key, names) -> nested(names)) : nested(value);
            case "openTransactions" ->
                entries(value, key -> visible.showsName(key) ? key : WITHHELD, (key, offset) -> offset);
            default -> null;
        };
    }

    /** Replaces a withheld sentence with its cause, which has no names. */
    private JsonNode orCause(JsonNode parent, JsonNode value) {
        return parent.has("cause") && !shows(value.asText()) ? parent.path("cause") : sentences(value);
    }

    private JsonNode text(JsonNode parent, JsonNode value) {
        return finding(parent)
                .filter(code -> code.text() == Finding.Text.QUOTATION || !shows(value.asText()))
                .<JsonNode>map(code -> TextNode.valueOf(
                        Reasons.of(code, parent.path("reason").asText()).meaning()))
                .orElseGet(() -> sentences(value));
    }

    private JsonNode remedy(JsonNode parent, JsonNode value) {
        if (parent.has("scope")) {
            // The specific remedy of a finding can quote the coordinator, and name hidden topics.
            return TextNode.valueOf(finding(parent)
                    .map(code -> code.remedy(new CommandTarget(mirror, Commands.SOME_TOPICS, false)))
                    .orElse(WITHHELD));
        }
        return parent.has("risk") ? value : sentences(value);
    }

    /** It starts only topics of the mirror, by name, so the coordinator names something else only to explain a rejection. */
    private static boolean isCompleteEndOfDrill(JsonNode report) {
        Map<String, String> details = new HashMap<>();
        report.path("details")
                .properties()
                .forEach(one -> details.put(one.getKey(), one.getValue().asText()));
        return report.path("verb").asText().equals(EndDrillRun.VERB)
                && PreviewOutcome.of(details).rejectsNothing();
    }

    private JsonNode detail(String key, JsonNode value) {
        return switch (DetailKind.of(key, visible)) {
            case CODE -> value;
            case GROUPS -> TextNode.valueOf(WITHHELD);
            case OWN -> isScalar(value) ? value : unquoted().sentences(value);
            case TEXT, OTHER -> isScalar(value) ? value : sentences(value);
        };
    }

    private String detailKey(String key) {
        return DetailKind.of(key, visible) == DetailKind.OTHER ? sentence(key) : key;
    }

    private Disclosure unquoted() {
        return new Disclosure(visible, mirror, false);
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
        return shows(text) ? text : WITHHELD;
    }

    private boolean shows(String text) {
        return text.isEmpty() || (!quotesCoordinator && !printsGrant(text) && visible.showsText(mirror, text));
    }

    /** A grant names a principal of the daemons or the server, and the addresses of a cluster. */
    private static boolean printsGrant(String text) {
        return text.contains(Grant.TOOL);
    }

    private static JsonNode setting(String key, JsonNode value) {
        return isScalar(value) || SHOWN_SETTINGS.contains(key) || AccessRules.OWNER_SETTINGS.contains(key)
                ? value
                : TextNode.valueOf(WITHHELD);
    }

    private static boolean isScalar(JsonNode value) {
        return SCALAR.matcher(value.asText()).matches();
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
                        .put("whatToDo", error.remedyWithPlaceholders()));
        if (whole.has("cause")) {
            shown.put(
                            "message",
                            "cannot fail over mirror '" + mirror + "' consistently: "
                                    + whole.path("cause").asText())
                    .put("whatToDo", choices(whole.path("recoverySets")));
        }
        ComparisonCode.of(whole.path("reason").asText())
                .map(ComparisonCode::meaning)
                .ifPresent(cause -> shown.put("message", "mirror '" + mirror + "' was not promoted: " + cause));
        RefusalCode.of(whole.path("reason").asText())
                .ifPresent(code -> shown.put(
                                "message",
                                "the coordinator of mirror '" + mirror + "' rejected the request: " + code.meaning())
                        .put("whatToDo", code.remedy().replace("MIRROR", mirror)));
        return shown;
    }

    /** Returns what a team can do about a rejected consistent failover, in the terms of the API. */
    private static String choices(JsonNode sets) {
        List<String> statuses = sets.path("sets").findValuesAsText("status");
        int blocked = Collections.frequency(statuses, RecoverySets.Status.BLOCKED.name());
        StringBuilder text = new StringBuilder("resolve the cause and retry with a new key");
        if (blocked > 0 && blocked < statuses.size()) {
            text.append(". To fail over the other sets, list the topics of the BLOCKED ones in exclude");
        }
        if (sets.has("confirmLoss")) {
            text.append(". To accept the old recovery point, set confirmLoss to ")
                    .append(sets.path("confirmLoss").asLong());
        }
        return text
                + ". To open the topics as they are, which can tear transactions, set accept to TORN_TRANSACTIONS instead of consistent";
    }
}
