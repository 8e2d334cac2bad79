// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A sampled resource, with its allowed growth after the first months. No allowance depends on the length of the run. */
enum Resource {
    DAEMON_HEAP_KIB(6 << 10),
    /** Live instances of our own classes, which show a leak that is too small for the heap's allowance. */
    DAEMON_OBJECTS(1_000),
    /** Netty allocates it in chunks of several MiB. */
    DAEMON_DIRECT_KIB(16 << 10),
    DAEMON_THREADS(12),
    DAEMON_DESCRIPTORS(24),
    BROKER_HEAP_KIB(32 << 10),
    BRIDGE_OBJECTS(300),
    /** The bridge takes its buffer.memory.bytes in two slabs, when it first needs them. */
    BROKER_DIRECT_KIB((64 + 8) << 10),
    BROKER_THREADS(12),
    /** Its pools fill during a start or stop, and empty after an idle minute. */
    BRIDGE_THREADS(200),
    /** Each of the state topic's 50 partitions has up to three more segments between compactions. */
    BROKER_DESCRIPTORS(200),
    /** A counter's series starts with the first event of its kind. */
    METRIC_SERIES(30),
    /** Without history and requests. Reports come and go. */
    STATE_KEYS(10),
    /** An operation and its outcome, under the names of two mirrors. */
    HISTORY_KEYS(4 * AgingSite.HISTORY),
    REQUEST_KEYS(10),
    METADATA_CONFIGS(0),
    DATA_FILES(0),
    DATA_KIB(4);

    private final long allowance;

    Resource(long allowance) {
        this.allowance = allowance;
    }

    /** Returns the resources of which every late sample exceeds all early samples by more than the allowance. */
    static List<Resource> grown(List<Sample> early, List<Sample> late) {
        return Stream.of(values())
                .filter(one ->
                        one.in(late).min().orElseThrow() > one.in(early).max().orElseThrow() + one.allowance)
                .toList();
    }

    private LongStream in(List<Sample> samples) {
        return samples.stream()
                .mapToLong(sample -> Objects.requireNonNull(sample.values().get(this)));
    }
}
