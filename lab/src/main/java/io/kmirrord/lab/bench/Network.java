// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

/**
 * The network path from the source to the programs that replicate it. A relay adds the delay, which takes CPU time, so throughputs with a
 * delay are compared with {@link #RELAYED}.
 *
 * @param roundTripMs 0 without a relay
 * @param tls whether the traffic is encrypted
 */
record Network(int roundTripMs, boolean tls) {
    static final Network NEAR = new Network(0, false);
    static final Network RELAYED = new Network(1, false);
    static final Network FAR = new Network(100, false);

    boolean relayed() {
        return roundTripMs > 0;
    }

    /** Returns one common value for all networks that differ only in their delay. Such networks are measured between the same clusters. */
    Network anyDelay() {
        return new Network(Math.min(roundTripMs, 1), tls);
    }

    String text() {
        return roundTripMs + " ms" + (tls ? ", TLS" : "");
    }
}
