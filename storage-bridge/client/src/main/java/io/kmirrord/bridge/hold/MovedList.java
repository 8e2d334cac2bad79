// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.hold;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that a cluster redirects after a switchover: principals, and listener names, which contain no colon. A cluster has one such
 * list, stored beside its holds as comma-separated, URL-encoded names. Stateless.
 */
public final class MovedList {
    public static final String CONFIG_KEY = "kmirrord.moved";

    /** Below the 32,767 characters that Kafka accepts. */
    public static final int MAX_TEXT = 30_000;

    private MovedList() {}

    public static String toText(List<String> clients) {
        return clients.stream().map(Hold::encode).collect(Collectors.joining(","));
    }

    /**
     * Parses a stored value.
     *
     * @throws IllegalArgumentException if a name is not URL-encoded
     */
    public static List<String> parse(String text) {
        return Stream.of(text.split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(Hold::decode)
                .toList();
    }
}
