// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.configs;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;

/** A controller plugin that rejects an unlimited retention. */
public final class RetentionPolicy implements AlterConfigPolicy {
    /** Does nothing: being an agent only puts the class on the class path. */
    public static void premain(String arguments) {}

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void validate(RequestMetadata request) {
        if ("-1".equals(request.configs().get("retention.ms"))) {
            throw new PolicyViolationException("retention.ms needs a limit");
        }
    }

    @Override
    public void close() {}
}
