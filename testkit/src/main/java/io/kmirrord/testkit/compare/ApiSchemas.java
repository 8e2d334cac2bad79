// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/** Looks up requests, such as {@code GET mirrors/west/lag}, in the admin API's OpenAPI document. Thread-safe. */
public final class ApiSchemas {
    private final JsonNode document;

    public ApiSchemas(JsonNode published) {
        document = published.deepCopy();
        // Clients must tolerate new fields, but this release must document all of its own.
        document.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
    }

    /** Returns the ids of all documented routes. */
    public List<String> routes() {
        return document.path("paths").findValuesAsText("operationId");
    }

    /** Returns the documentation of a request's route; throws {@link IllegalArgumentException} if there is none. */
    public JsonNode route(String request) {
        String[] parts = request.split("[ ?]", 3);
        String path = "/v1/"
                + parts[1].replaceFirst("^mirrors/[^/]+", "mirrors/{mirror}")
                        .replaceFirst("operations/.*", "operations/{id}");
        return document.path("paths").required(path).required(parts[0].toLowerCase(Locale.ROOT));
    }

    /** Returns the JSON Schema of a response, which accepts no undocumented field. */
    public JsonNode response(String request, int status) {
        ObjectNode schema = route(request)
                .requiredAt("/responses/" + (status < 300 ? status : "default") + "/content/application~1json/schema")
                .deepCopy();
        return schema.set("components", document.get("components"));
    }
}
