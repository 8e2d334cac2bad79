// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.server.http.ApiRequest;
import io.kmirrord.model.settings.Printable;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The checked fields of a request: the query of a GET, otherwise its JSON body. Immutable. */
record Input(Route route, Map<Field, JsonNode> values) {
    /** The length of the longest pattern. */
    private static final int MAX_TEXT = 1_000;

    /** Rejects any input that it would otherwise ignore, because a misspelled {@code topics} or {@code dryRun} would widen an operation. */
    static Input of(Route route, ApiRequest request) {
        if (route.changes() ? !request.query().isEmpty() : !request.body().isEmpty()) {
            throw CliError.API_BAD_REQUEST.with(
                    route.method + " takes its fields in the " + (route.changes() ? "body" : "query"));
        }
        Map<Field, JsonNode> values = new EnumMap<>(Field.class);
        request.query().forEach((key, texts) -> values.put(field(route, key), ofQuery(field(route, key), texts)));
        if (!request.body().isEmpty()) {
            body(request).properties().forEach(one -> values.put(field(route, one.getKey()), one.getValue()));
        }
        values.forEach((field, value) -> {
            if (!accepts(field, value)) {
                throw CliError.API_BAD_REQUEST.with(expected(field));
            }
            (value.isArray() ? value.valueStream() : Stream.of(value))
                    .forEach(one -> requireLength(field, one.asText()));
        });
        return new Input(route, values);
    }

    private static void requireLength(Field field, String text) {
        if (text.length() > MAX_TEXT) {
            throw CliError.API_BAD_REQUEST.with(
                    field.key + " has a value of " + text.length() + " characters; accepted: up to " + MAX_TEXT);
        }
    }

    /** An empty list is rejected, because a script that selected no topics would otherwise fail over all of them. */
    private static boolean accepts(Field field, JsonNode value) {
        return switch (field.kind) {
            case FLAG -> value.isBoolean();
            case NUMBER -> value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= 0;
            case TEXT -> value.isTextual();
            case LIST ->
                value.isArray() && !value.isEmpty() && value.valueStream().allMatch(JsonNode::isTextual);
            case MAP -> value.isObject() && value.valueStream().allMatch(JsonNode::isTextual);
        };
    }

    private static String expected(Field field) {
        String accepted = switch (field.kind) {
            case FLAG -> "true or false";
            case NUMBER -> "an integer of 0 or more";
            case TEXT -> "a string";
            case LIST -> "an array of one or more strings";
            case MAP -> "an object whose values are strings";
        };
        return field.key + " must be " + accepted;
    }

    private static Field field(Route route, String key) {
        return route.fields().stream()
                .filter(field -> field.key.equals(key))
                .findFirst()
                .orElseThrow(() -> CliError.API_BAD_REQUEST.with("unknown field '" + Printable.shortLine(key)
                        + "'; accepted: "
                        + route.fields().stream().map(field -> field.key).toList()));
    }

    private static JsonNode ofQuery(Field field, List<String> texts) {
        if (field.kind == Field.Kind.LIST || texts.size() != 1) {
            return Json.MAPPER.valueToTree(texts);
        }
        return field.kind == Field.Kind.TEXT ? TextNode.valueOf(texts.get(0)) : parse(texts.get(0), expected(field));
    }

    private static JsonNode body(ApiRequest request) {
        String expected =
                "the body must be one JSON object without duplicate fields, with Content-Type: application/json";
        JsonNode body = parse(request.body(), expected);
        if (!body.isObject() || !request.header("content-type").matches("(?i)application/json *(;.*)?")) {
            throw CliError.API_BAD_REQUEST.with(expected);
        }
        return body;
    }

    private static JsonNode parse(String text, String expected) {
        try {
            return Json.MAPPER
                    .reader()
                    .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text);
        } catch (JsonProcessingException e) {
            throw CliError.API_BAD_REQUEST.with(expected);
        }
    }

    /** Returns whether a field is present and not false. */
    boolean has(Field field) {
        return values.containsKey(field) && !BooleanNode.FALSE.equals(values.get(field));
    }

    Optional<String> text(Field field) {
        return Optional.ofNullable(values.get(field)).map(JsonNode::asText);
    }

    List<String> list(Field field) {
        return Stream.ofNullable(values.get(field))
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .toList();
    }

    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        Stream.ofNullable(values.get(Field.SET))
                .flatMap(JsonNode::propertyStream)
                .forEach(one ->
                        settings.put(one.getKey(), one.getValue().asText().trim()));
        return settings;
    }

    /** Returns whether the request changes nothing, and gets its result in the response. */
    boolean isQuery() {
        return !route.changes() || has(Field.DRY_RUN);
    }

    /** Returns whether it makes topics writable in an emergency, which no quota may prevent. */
    boolean isFailover() {
        return (route == Route.FAILOVER && !has(Field.DRILL)) || route == Route.STOP;
    }

    /** Returns whether the result quotes the coordinator, whose texts can name any topic, group or transactional id of both clusters. */
    boolean quotesCoordinator() {
        return has(Field.CONSISTENT)
                || switch (route) {
                    case LIST,
                            DESCRIBE,
                            LAG,
                            PLAN_FAILOVER,
                            PLAN_PROMOTE,
                            CONFIG,
                            DELETE,
                            STOP,
                            PAUSE,
                            RESUME,
                            RECOVER,
                            VERIFY,
                            VERIFY_STATUS,
                            FAILOVER -> false;
                    default -> true;
                };
    }

    /** Returns the same text for requests that differ only in their spacing and the order of their fields. */
    String canonical() {
        Map<String, Object> sorted = new TreeMap<>();
        values.forEach((field, value) -> sorted.put(field.key, field == Field.SET ? settings() : value));
        return route.verb() + Json.MAPPER.valueToTree(sorted);
    }
}
