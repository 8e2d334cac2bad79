// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logger of the agent's entry point. Loaded only in a broker or controller JVM, because getting a logger initialises the JVM's logging,
 * which would be visible in the tools' output.
 */
final class BridgeLog {
    static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.agent");

    private BridgeLog() {}
}
