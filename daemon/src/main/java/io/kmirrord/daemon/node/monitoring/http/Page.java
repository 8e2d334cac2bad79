// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A response to a GET request. Immutable.
 *
 * @param status the HTTP status code
 * @param contentType value of the header
 */
record Page(int status, String contentType, String body, Map<String, String> headers) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    Page(int status, String contentType, String body) {
        this(status, contentType, body, Map.of());
    }

    static Page metrics(String exposition) {
        return new Page(OK, "text/plain; version=0.0.4; charset=utf-8", exposition);
    }

    /**
     * {@code {"notes": [...], "problems": [...], "status": "ok" | "failing"}}; 200 without problems, else 503.
     *
     * @param notes do not affect the status; omitted if there are none
     */
    static Page verdict(List<String> problems, List<String> notes) {
        Map<String, Object> fields = new TreeMap<>();
        fields.put("status", problems.isEmpty() ? "ok" : "failing");
        fields.put("problems", problems);
        if (!notes.isEmpty()) {
            fields.put("notes", notes);
        }
        try {
            String body = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(fields) + "\n";
            return new Page(problems.isEmpty() ? OK : UNAVAILABLE, "application/json", body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("texts cannot be written as JSON: " + problems, e);
        }
    }

    static Page error(int status, String message) {
        return new Page(status, "text/plain; charset=utf-8", message + "\n");
    }
}
