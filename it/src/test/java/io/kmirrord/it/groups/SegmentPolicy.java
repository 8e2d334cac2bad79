// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** A controller plugin that rejects small segments, and any segment.ms for topics named {@code strict*}. */
public final class SegmentPolicy implements CreateTopicPolicy {
    /** Does nothing: being an agent only puts the class on the class path. */
    public static void premain(String arguments) {}

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void validate(RequestMetadata request) {
        String bytes = request.configs().get("segment.bytes");
        if (bytes != null && Long.parseLong(bytes) < 50 << 20) {
            throw new PolicyViolationException("segment.bytes must be at least 50 MiB");
        }
        if (request.topic().startsWith("strict") && request.configs().containsKey("segment.ms")) {
            throw new PolicyViolationException("segment.ms must not be set");
        }
    }

    @Override
    public void close() {}
}
