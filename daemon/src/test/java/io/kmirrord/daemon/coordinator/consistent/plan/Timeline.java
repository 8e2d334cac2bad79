// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** True time, pending events and randomness of a model. Times are in milliseconds. */
final class Timeline {
    private record Event(double at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(order, other.order) : Double.compare(at, other.at);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final SplittableRandom random;
    private double now;
    private long scheduled;

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    double now() {
        return now;
    }

    void after(double delay, Runnable action) {
        events.add(new Event(now + delay, scheduled++, action));
    }

    void runUntil(double time) {
        while (!events.isEmpty() && events.element().at() <= time) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = time;
    }

    double between(double least, double most) {
        return least + random.nextDouble() * (most - least);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns an action that runs the given one on the last of {@code count} calls. */
    static Runnable afterAll(int count, Runnable action) {
        int[] left = {count};
        return () -> {
            if (--left[0] == 0) {
                action.run();
            }
        };
    }
}
