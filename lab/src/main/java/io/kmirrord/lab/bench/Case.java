// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

/** A topic, and the network over which it is replicated. */
record Case(Data data, int partitions, Network network) {

    /** Returns the base case on a network. Every other case differs from it in one parameter. */
    static Case base(Network network) {
        return new Case(Data.RANDOM, 4, network);
    }

    String text() {
        return topic() + ", " + network.text();
    }

    String topic() {
        return data.text() + ", " + partitions + (partitions == 1 ? " partition" : " partitions");
    }
}
