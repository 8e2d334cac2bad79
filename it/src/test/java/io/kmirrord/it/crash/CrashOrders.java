// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.statemachine.EffectName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The points at which daemons must crash: a directory with one file per topic, which contains a point such as
 * {@code after STOPPING/MARKING PutMark}. An order is consumed before the daemon crashes, so that the restarted daemon survives. Tests
 * write orders, and daemons execute them as abruptly as SIGKILL. Thread-safe.
 */
final class CrashOrders implements EffectObserver {
    /** The name of the directory, which is next to the daemons' settings. */
    static final String FOLDER = "crash-points";

    private static final int KILLED = 137;

    private final Path orders;
    private final Path used;

    CrashOrders(Path orders) {
        this.orders = orders;
        this.used = orders.resolve("used");
        try {
            Files.createDirectories(used);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + used, e);
        }
    }

    void put(String topic, String point) {
        try {
            Files.deleteIfExists(used.resolve(topic));
            Path draft = Files.writeString(used.resolve(topic + ".draft"), point);
            Files.move(draft, orders.resolve(topic), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot order a crash of " + topic, e);
        }
    }

    /** Returns whether the daemon of a topic crashed as ordered. */
    boolean isUsed(String topic) {
        return Files.exists(used.resolve(topic));
    }

    /** Withdraws an order. Returns whether it was still pending. */
    boolean withdraw(String topic) {
        try {
            return Files.deleteIfExists(orders.resolve(topic));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot take back the crash of " + topic, e);
        }
    }

    @Override
    public void begins(MirrorPartition partition, EffectName effect) {
        reached(partition.topic(), CrashPlan.before(effect.toString()));
    }

    @Override
    public void ended(MirrorPartition partition, EffectName effect) {
        reached(partition.topic(), CrashPlan.after(effect.toString()));
    }

    private void reached(String topic, String point) {
        Path order = orders.resolve(topic);
        try {
            if (Files.exists(order) && Files.readString(order).equals(point)) {
                Files.move(order, used.resolve(topic), StandardCopyOption.ATOMIC_MOVE);
                Runtime.getRuntime().halt(KILLED);
            }
        } catch (NoSuchFileException e) {
            System.err.println("The daemon of another partition has taken the crash of " + topic);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot carry out the crash of " + topic, e);
        }
    }
}
