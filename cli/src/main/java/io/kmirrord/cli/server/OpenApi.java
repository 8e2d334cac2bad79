// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.server.http.HttpListener;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives the OpenAPI document from the routes and the types of the reports. For one thread and one use. */
final class OpenApi {
    static final String PATH = "/v1/openapi.json";

    private final Map<String, JsonNode> schemas = new TreeMap<>();

    private OpenApi() {}

    static JsonNode document() {
        OpenApi api = new OpenApi();
        ObjectNode root = object().put("openapi", "3.1.0");
        root.putObject("info")
                .put("title", "kmirrord admin API")
                .put("version", "1")
                .put(
                        "description",
                        "Results are the JSON documents of mirrorctl. Later releases can add fields and codes.");
        for (Route route : Route.values()) {
            root.withObjectProperty("paths")
                    .withObjectProperty(route.path)
                    .set(route.method.toLowerCase(Locale.ROOT), api.operation(route));
        }
        for (String scheme : List.of("basic", "bearer")) {
            root.withArrayProperty("security").addObject().putArray(scheme);
            root.withObject("/components/securitySchemes")
                    .putObject(scheme)
                    .put("type", "http")
                    .put("scheme", scheme);
        }
        root.withObject("/components/schemas").setAll(api.schemas);
        return root;
    }

    private ObjectNode operation(Route route) {
        ObjectNode operation = object().put("operationId", route.verb().replaceAll("[ -]+", "-"))
                .put("summary", route == Route.OPERATION ? "Polls an accepted request" : "As mirrorctl " + route.verb())
                .put("description", "Needs " + route.role.needs + ".");
        ArrayNode parameters = operation.putArray("parameters");
        Stream.of("mirror", "id")
                .filter(name -> route.path.contains("{" + name + "}"))
                .forEach(name ->
                        parameters.add(parameter(name, "path", type("string")).put("required", true)));
        ObjectNode responses = operation.putObject("responses");
        if (!route.changes() || route.fields().contains(Field.DRY_RUN)) {
            responses.set(
                    "200", content(route.changes() ? "The result of a dry run" : "The result", anyOf(route.results())));
        }
        if (route.changes()) {
            parameters.add(parameter("Idempotency-Key", "header", type("string"))
                    .put("description", "Unique for each intended change; required unless dryRun is set"));
            ObjectNode body = type("object").put("additionalProperties", false);
            route.parameters()
                    .forEach(one -> body.withObjectProperty("properties").set(one.field().key, schema(one)));
            operation.set("requestBody", content("The options of the command", body));
            responses.set(
                    "202", content("Accepted, now or earlier; poll its url", anyOf(List.of(OperationReport.class))));
            responses.set(
                    "413",
                    content(
                            "The body exceeds " + HttpListener.MAX_BODY_BYTES + " bytes",
                            anyOf(List.of(ErrorReport.class))));
        } else {
            route.parameters().forEach(one -> parameters.add(parameter(one.field().key, "query", schema(one))));
        }
        responses.set("default", content("An error", anyOf(List.of(ErrorReport.class))));
        return operation;
    }

    private static ObjectNode parameter(String name, String place, JsonNode schema) {
        return object().put("name", name).put("in", place).set("schema", schema);
    }

    private static ObjectNode content(String description, JsonNode schema) {
        ObjectNode described = object().put("description", description);
        described.putObject("content").putObject("application/json").set("schema", schema);
        return described;
    }

    private static ObjectNode schema(Parameter parameter) {
        Field field = parameter.field();
        ObjectNode schema = switch (field.kind) {
            case FLAG -> type("boolean");
            case NUMBER -> type("integer").put("format", "int64").put("minimum", 0);
            case TEXT -> type("string");
            case LIST -> type("array").put("minItems", 1).set("items", type("string"));
            case MAP -> type("object").set("additionalProperties", type("string"));
        };
        String difference = switch (field) {
            case YES -> " The API requires it unless dryRun is set.";
            case RATE, CONFIRM_CONSUMERS -> " The API accepts it only from administrators.";
            case TIMEOUT -> " The API accepts at most 1h, and its dry runs wait no longer than the default.";
            case TOPICS, EXCLUDE -> " The API takes one per element, and patterns only from administrators.";
            default -> field.kind == Field.Kind.LIST ? " The API takes one per element." : "";
        };
        return schema.put("description", "As " + field.flag + ": " + parameter.help() + difference);
    }

    private JsonNode anyOf(List<Class<?>> types) {
        List<JsonNode> each = types.stream()
                .map(type -> schema(Json.MAPPER.constructType(type)))
                .toList();
        return each.size() == 1 ? each.get(0) : object().set("anyOf", Json.MAPPER.valueToTree(each));
    }

    private JsonNode schema(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (type.isMapLikeType()) {
            return type("object").set("additionalProperties", schema(type.getContentType()));
        }
        if (type.isCollectionLikeType()) {
            return type("array").set("items", schema(type.getContentType()));
        }
        if (raw.isEnum()) {
            // Not "enum": generated clients would reject the codes of a later release.
            return type("string").set("examples", Json.MAPPER.valueToTree(raw.getEnumConstants()));
        }
        return raw.isRecord()
                ? reference(type)
                : switch (raw.getSimpleName()) {
                    case "String", "UUID" -> type("string");
                    case "boolean", "Boolean" -> type("boolean");
                    case "short", "int", "Integer", "long", "Long" ->
                        type("integer").put("format", "int64");
                    case "double", "Double" -> type("number");
                    case "JsonNode" ->
                        anyOf(Stream.of(Route.values())
                                .filter(Route::changes)
                                .flatMap(route -> route.results().stream())
                                .distinct()
                                .toList());
                    default -> throw new IllegalStateException("No JSON schema is defined for " + type);
                };
    }

    private JsonNode reference(JavaType type) {
        String name = type.getRawClass().getName().replaceAll(".*\\.|\\$", "");
        ObjectNode schema = type("object");
        if (schemas.putIfAbsent(name, schema) == null) {
            List<BeanPropertyDefinition> properties =
                    Json.MAPPER.getSerializationConfig().introspect(type).findProperties().stream()
                            .filter(BeanPropertyDefinition::couldSerialize)
                            .sorted(Comparator.comparing(BeanPropertyDefinition::getName))
                            .toList();
            for (BeanPropertyDefinition property : properties) {
                schema.withObjectProperty("properties").set(property.getName(), schema(property.getPrimaryType()));
                if (property.getPrimaryType().isPrimitive()) {
                    schema.withArrayProperty("required").add(property.getName());
                }
            }
        }
        return object().put("$ref", "#/components/schemas/" + name);
    }

    private static ObjectNode type(String name) {
        return object().put("type", name);
    }

    private static ObjectNode object() {
        return Json.MAPPER.createObjectNode();
    }
}
