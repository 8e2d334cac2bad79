// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.cluster.ClientListener;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.security.SecretFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A {@link Site} whose clusters can swap roles, with named clusters and one bootstrap name for applications. Not thread-safe. */
public final class ReversibleSite {
    private final Site site;
    private final Bridges sourceBridges;
    private final Map<String, ClientListener> listeners;
    private final FaultLink name;
    private final Path file;

    private ReversibleSite(Site site, Bridges sourceBridges, Map<String, ClientListener> listeners) {
        this.site = site;
        this.sourceBridges = sourceBridges;
        this.listeners = listeners;
        this.name = FaultLink.open(address(site.source()));
        Map<String, String> definitions = new HashMap<>();
        for (KafkaCluster cluster : List.of(site.source(), site.destination())) {
            definitions.put(cluster.name() + ".bootstrap.servers", cluster.bootstrapServers());
            site.security()
                    .ifPresent(users -> definitions.put(
                            cluster.name() + ".command.config",
                            users.operatorFile(cluster).toString()));
        }
        this.file = SecretFile.write(site.dir().resolve("clusters.properties"), definitions);
    }

    /** As {@link Site#start}, with a storage bridge in the source too. */
    public static ReversibleSite start(
            SiteSpec spec, Collection<String> topics, Path dir, Cleanup cleanup, Consumer<String> progress) {
        Bridges bridges = Site.bridges(dir.resolve("source-bridges"));
        cleanup.folder(bridges.socketDir());
        Map<String, ClientListener> listeners = new HashMap<>();
        Site site = Site.start(spec, topics, dir, cleanup, progress, Optional.of((cluster, builder) -> {
            if (cluster.equals("source")) {
                bridges.installIn(builder);
            }
            if (!spec.secured()) {
                listeners.computeIfAbsent(cluster, key -> new ClientListener()).addTo(builder);
            }
        }));
        ReversibleSite started = new ReversibleSite(site, bridges, listeners);
        cleanup.process(started.name);
        return started;
    }

    public Site site() {
        return site;
    }

    public void startSourceDaemons() {
        site.startDaemons(site.source(), sourceBridges, "source-daemons");
    }

    private InetSocketAddress address(KafkaCluster cluster) {
        ClientListener listener = listeners.get(cluster.name());
        return listener == null
                ? new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), cluster.node(1).plan().port())
                : listener.address(1);
    }

    /** Points the bootstrap name to a cluster; returns the settings of an application that uses the name. */
    public Map<String, Object> pointTo(KafkaCluster cluster) {
        name.target(address(cluster));
        Map<String, Object> settings = new HashMap<>(site.application(cluster));
        settings.put("bootstrap.servers", "127.0.0.1:" + name.address().getPort());
        return settings;
    }

    /** Returns the option with which the destination mirrors the source. */
    public String forwardSource() {
        return "--source "
                + (site.security().isPresent()
                        ? SiteSecurity.PROFILE
                        : site.source().bootstrapServers());
    }

    /** Returns the options of a failback or switchover with which the source mirrors the destination. */
    public String reverseSource() {
        return "--source "
                + (site.security().isPresent()
                        ? site.destination().name()
                        : site.destination().bootstrapServers());
    }

    /** Repoints the bootstrap name, and makes a cluster the source, with the applications' clients. */
    public void switchTo(KafkaCluster cluster, Console console) {
        pointTo(cluster);
        String roles = cluster.equals(site.source())
                ? "--cluster source switchover destination --peer destination"
                : "--cluster destination switchover " + Site.MIRROR + " --peer source " + reverseSource();
        String clients = site.security().isPresent()
                ? " --move-principal User:" + SiteSecurity.APPLICATION
                : " --move-listener " + ClientListener.NAME;
        run(console, roles + clients + " --yes");
    }

    /**
     * Runs mirrorctl with the named clusters {@code source} and {@code destination}.
     *
     * @param line arguments, separated by spaces
     * @throws CliException if it does not succeed
     */
    public void run(Console console, String line) {
        console.note("mirrorctl " + line);
        Context process = Context.of(console);
        Context context = new Context(
                console,
                process.terminal(),
                Map.of("MIRRORCTL_CLUSTERS", file.toString()),
                process.destinations(),
                process.operator(),
                process.clock(),
                process.ids());
        int code = Mirrorctl.run(context, line.split(" ", -1));
        if (code != ExitCode.OK) {
            throw new CliException(
                    code, "mirrorctl " + line + " failed with exit code " + code + "; its error is printed above");
        }
    }
}
