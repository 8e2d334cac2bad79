// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The ground truth about one transaction of the modelled source. */
final class ModelTransaction {
    /** The offsets of a partition that were consumed; {@code until} is exclusive. */
    record Read(int partition, int from, int until) {}

    /** A producer in one epoch. {@code ownEpoch} stands for transaction version 2. */
    record Producer(String id, long producerId, short epoch, boolean ownEpoch) {
        Producer bumped() {
            return new Producer(id, producerId, (short) (epoch + 1), ownEpoch);
        }
    }

    final int number;
    /** Names the task and its group. Each transaction of a task depends on the previous one, regardless of its producer. */
    final String task;
    /** With the epoch of the markers. */
    final Producer producer;

    final double startedAt;
    final Set<SourceLog> logs = new LinkedHashSet<>();
    final List<Read> reads = new ArrayList<>();
    boolean committed;
    double decidedAt = Double.MAX_VALUE;
    double acknowledgedAt = Double.MAX_VALUE;
    double completedAt = Double.MAX_VALUE;

    ModelTransaction(int number, String task, Producer producer, double startedAt) {
        this.number = number;
        this.task = task;
        this.producer = producer;
        this.startedAt = startedAt;
    }

    @Override
    public String toString() {
        return "transaction " + number + " of " + producer + ", decided at " + decidedAt;
    }
}
