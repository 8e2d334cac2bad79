// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.statetopic.kafka.Threads;
import java.lang.management.ManagementFactory;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;

/**
 * Initializes libraries on another core while the command line is parsed, in the order in which a command needs them. Nothing
 * waits for it, and it opens no connection. Stateless.
 */
final class Preload {

    private Preload() {}

    /** Must be called after {@link ErrorLog#install}, because Kafka's classes create loggers. */
    static void start() {
        // SLF4J warns on stderr if one thread logs while another initializes it.
        LoggerFactory.getILoggerFactory();
        Threads.start("mirrorctl-preload", Preload::run);
    }

    private static void run() {
        // Each Kafka client registers an MBean, even without metric reporters.
        ManagementFactory.getPlatformMBeanServer();
        ApiKeys.clientApis();
        Errors.forCode((short) 0);
        ConsumerConfig.configNames();
        StateCodec.preload();
    }
}
