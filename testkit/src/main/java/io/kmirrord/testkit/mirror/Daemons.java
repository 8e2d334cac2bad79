// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.mirror;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.process.FreePorts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A daemon beside each broker of a destination. */
public final class Daemons implements AutoCloseable {
    private final Map<Integer, DaemonProcess> byNode = new TreeMap<>();
    private final ProfileFiles profiles;

    /**
     * Prepares the daemons without starting them.
     *
     * @param dir folder of their settings and logs
     * @param classPath the class path that contains the daemon
     * @param settings for every daemon, in addition to the socket, the destination, a free HTTP port and the folders of files; sources may
     *     be given by address unless these settings disallow it
     */
    public Daemons(
            KafkaCluster destination, Bridges bridges, Path dir, List<Path> classPath, Map<String, String> settings) {
        this(DaemonProcess.MAIN_CLASS, destination, bridges, dir, classPath, settings);
    }

    /** Like the other constructor, but with a custom main class; see {@link DaemonProcess}. */
    public Daemons(
            String mainClass,
            KafkaCluster destination,
            Bridges bridges,
            Path dir,
            List<Path> classPath,
            Map<String, String> settings) {
        profiles = new ProfileFiles(dir.resolve("sources").toAbsolutePath());
        for (var node : destination.brokers()) {
            var all = new LinkedHashMap<>(settings);
            all.put("bridge.socket", bridges.socket(node.id()).toString());
            all.putIfAbsent("bootstrap.servers", destination.bootstrapServers());
            all.putIfAbsent(
                    "http.listen",
                    "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0));
            all.putIfAbsent("sources.unlisted.allowed", "true");
            all.putIfAbsent("sources.dir", profiles.dir().toString());
            all.putIfAbsent(
                    "salvage.dir", dir.resolve("salvage").toAbsolutePath().toString());
            all.putIfAbsent(
                    "data.dir",
                    dir.resolve("data-" + node.id()).toAbsolutePath().toString());
            byNode.put(node.id(), new DaemonProcess("kmirrord-" + node.id(), mainClass, dir, classPath, all));
        }
    }

    /** Starts the daemons that are not running. */
    public Daemons start() {
        byNode.values().forEach(DaemonProcess::start);
        return this;
    }

    /** The source profiles that they share. */
    public ProfileFiles profiles() {
        return profiles;
    }

    /** Returns the daemons by node id, in that order. */
    public Map<Integer, DaemonProcess> byNode() {
        return Collections.unmodifiableMap(byNode);
    }

    public DaemonProcess beside(int nodeId) {
        var daemon = byNode.get(nodeId);
        if (daemon == null) {
            throw new IllegalArgumentException("no daemon beside node " + nodeId + ": there are " + byNode.keySet());
        }
        return daemon;
    }

    /** Sends SIGKILL to all daemons. Idempotent. */
    @Override
    public void close() {
        byNode.values().forEach(DaemonProcess::close);
    }
}
