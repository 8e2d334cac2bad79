// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** A controller plugin that rejects the topic {@code t-forbidden}. */
public final class NamingPolicy implements CreateTopicPolicy {
    /** Does nothing: being an agent only puts the class on the class path. */
    public static void premain(String arguments) {}

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void validate(RequestMetadata request) {
        if (request.topic().equals("t-forbidden")) {
            throw new PolicyViolationException("the naming policy forbids it");
        }
    }

    @Override
    public void close() {}
}
