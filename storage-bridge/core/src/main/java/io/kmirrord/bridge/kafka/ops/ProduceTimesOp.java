// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Response;
import java.lang.management.ManagementFactory;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Reads the latency of clients' produce requests from the broker's own metrics. Count, mean and deviation cover all requests since startup,
 * so the difference of two readings is exact; percentiles cover only a sample of the last minutes. Requests of daemons to their own topics
 * are excluded. The broker has no per-topic latencies, so these requests are assumed to take as long as the others. The bridge's appends
 * are not produce requests. Thread-safe.
 */
final class ProduceTimesOp {
    private static final String TIMES = "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce";
    private static final String OF_TOPIC =
            "kafka.server:type=BrokerTopicMetrics,name=TotalProduceRequestsPerSec,topic=";
    /** Their default names, and the name that the upgrade runbook suggests. */
    private static final List<String> TOPICS_OF_DAEMONS =
            List.of("__mirror_state", "__kmirrord_state", "__mirror_progress");

    private static final String COUNT = "Count";

    private long all;
    private double allSquares;
    private long ofDaemons;
    private long clients;
    private double clientsSquares;

    synchronized Response.ProduceTimes read() throws BridgeException {
        try {
            var server = ManagementFactory.getPlatformMBeanServer();
            ObjectName times = new ObjectName(TIMES);
            long requests = number(server, times, COUNT).longValue();
            double mean = number(server, times, "Mean").doubleValue();
            double deviation = number(server, times, "StdDev").doubleValue();
            double squares = requests * mean * mean + Math.max(0, requests - 1) * deviation * deviation;
            take(requests, squares, ofDaemons(server));
            return new Response.ProduceTimes(clients, Math.round(clientsSquares));
        } catch (JMException | ClassCastException e) {
            throw new BridgeException(ErrorCode.UNSUPPORTED_BROKER, "the broker's metric " + TIMES + ": " + e);
        }
    }

    private static Number number(MBeanServer server, ObjectName name, String attribute) throws JMException {
        return (Number) server.getAttribute(name, attribute);
    }

    private static long ofDaemons(MBeanServer server) throws JMException {
        long sum = 0;
        for (String topic : TOPICS_OF_DAEMONS) {
            ObjectName requests = new ObjectName(OF_TOPIC + topic);
            sum += server.isRegistered(requests)
                    ? number(server, requests, COUNT).longValue()
                    : 0;
        }
        return sum;
    }

    /** Accumulates the requests since the last reading. A topic's count restarts when the broker becomes its leader again. */
    private void take(long requests, double squares, long fromDaemons) {
        long more = requests - all;
        if (more > 0) {
            long others = Math.min(more, Math.max(0, fromDaemons - ofDaemons));
            clients += more - others;
            clientsSquares += (squares - allSquares) * (more - others) / more;
        }
        all = requests;
        allSquares = squares;
        ofDaemons = fromDaemons;
    }
}
