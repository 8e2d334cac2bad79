// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The response to a request about many items, such as topics, groups or brokers. One item's error does not affect the others. Immutable.
 *
 * @param failed Kafka's error for each other item, or a {@link java.util.concurrent.TimeoutException}
 */
public record Results<K, V>(Map<K, V> found, Map<K, Throwable> failed) {
    public Results {
        found = Collections.unmodifiableMap(found);
        failed = Collections.unmodifiableMap(failed);
    }

    /** Returns a new, modifiable map with a part of each item that was found. */
    public <T> Map<K, T> map(Function<V, T> part) {
        Map<K, T> parts = new HashMap<>();
        found.forEach((key, value) -> parts.put(key, part.apply(value)));
        return parts;
    }
}
