// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logger of the agent's entry point. Loaded only in a JVM that is a broker or controller: asking for a logger
 * initialises the logging of the JVM, which tools would show.
 */
final class BridgeLog {
    static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.agent");

    private BridgeLog() {}
}
