// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.mirror.SocketDir;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A running cluster with the bridge in each broker, and its daemons. */
record BridgedCluster(KafkaCluster cluster, Daemons daemons) {

    /** Starts the brokers, but not yet the daemons. */
    static BridgedCluster start(KafkaClusterBuilder brokers, List<String> daemonJvmOptions, Path dir, Cleanup cleanup) {
        return start(Release.present(), brokers, daemonJvmOptions, dir, cleanup);
    }

    static BridgedCluster start(
            Release release, KafkaClusterBuilder brokers, List<String> daemonJvmOptions, Path dir, Cleanup cleanup) {
        Bridges bridges = new Bridges(release.bridge(), SocketDir.create(dir), Map.of());
        cleanup.folder(bridges.socketDir());
        KafkaCluster cluster = bridges.installIn(brokers).start();
        System.setProperty(DaemonProcess.JVM_OPTIONS, String.join(" ", daemonJvmOptions));
        try {
            // The benchmarks keep writing to a source after its failover. Earlier releases reject the setting.
            Map<String, String> settings =
                    release.equals(Release.present()) ? Map.of("close.after.failover", "false") : Map.of();
            Daemons daemons = new Daemons(cluster, bridges, dir.resolve("daemons"), release.classPath(), settings);
            cleanup.process(daemons);
            return new BridgedCluster(cluster, daemons);
        } finally {
            System.clearProperty(DaemonProcess.JVM_OPTIONS);
        }
    }

    /** Waits until a page of a daemon responds with 200. */
    static void awaitPage(DaemonProcess daemon, String path) {
        URI page = URI.create("http://" + daemon.httpAddress().orElseThrow() + path);
        HttpRequest request = HttpRequest.newBuilder(page).build();
        HttpClient client = HttpClient.newHttpClient();
        Topics.await(
                page + " of " + daemon.name() + " responds with 200",
                () -> client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                        .handle((response, notListening) -> notListening == null && response.statusCode() == 200)
                        .join());
    }
}
