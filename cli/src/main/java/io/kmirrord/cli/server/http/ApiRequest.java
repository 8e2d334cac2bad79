// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import java.util.List;
import java.util.Map;

/**
 * A complete HTTP request. Immutable.
 *
 * @param path not decoded, because no valid path needs an escape
 * @param headers by lower-case name
 * @param address of the caller: the TCP peer, or the client of a trusted proxy
 */
public record ApiRequest(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, String> headers,
        String body,
        String address) {
    /** Returns a header by its lower-case name; empty if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Any other part can contain credentials. */
    @Override
    public String toString() {
        return "request from " + address;
    }
}
