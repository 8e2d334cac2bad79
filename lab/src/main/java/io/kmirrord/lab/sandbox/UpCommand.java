// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.sandbox;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.lab.site.Site;
import io.kmirrord.lab.site.SiteOptions;
import io.kmirrord.lab.site.SiteSpec;
import io.kmirrord.lab.site.Trees;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Plural;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts both clusters and the daemons, records them and leaves them running. */
@Command(
        name = "up",
        footer = {
            "",
            "Examples:",
            "  # Start a sandbox that mirrors two topics",
            "  mirrorctl sandbox up --topics orders,payments"
        },
        description = {
            "Starts a local source and destination and leaves them running.",
            "Each destination node has a storage bridge, and each destination broker has a daemon. All processes listen on 127.0.0.1 only."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class UpCommand implements Callable<Integer> {
    private static final int PARTITIONS = 3;
    private static final int ANSWER_SECONDS = 60;

    private final Console console;

    @Mixin
    private SandboxDir dir = new SandboxDir();

    @Mixin
    private SiteOptions site = new SiteOptions();

    @Option(
            names = "--topics",
            paramLabel = "TOPIC",
            split = ",",
            description = "Topics to mirror, created on the source with 3 partitions; default orders.")
    private List<String> topics = new ArrayList<>(List.of("orders"));

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table, json or yaml; default ${DEFAULT-VALUE}.")
    private OutputFormat output = OutputFormat.TABLE;

    public UpCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        var spec = site.spec();
        var names = topicNames();
        refuseIfRunning();
        dir.requireEmpty();
        // Whatever happens from here on, the next 'up' or 'down' knows that the directories belong to a sandbox.
        dir.write(SandboxState.starting(dir.path(), spec, names, ProcessEntry.starter()));
        try (var cleanup = new Cleanup()) {
            try {
                start(spec, names, cleanup);
            } catch (RuntimeException e) {
                throw cleanup.explain(e);
            }
        }
        console.note("To stop the sandbox, run 'mirrorctl sandbox down" + dirArgument(dir.path()) + "'.");
        return ExitCode.OK;
    }

    private void start(SiteSpec spec, List<String> names, Cleanup cleanup) {
        var running = Site.start(spec, names, dir.path(), cleanup, console::note);
        createTopics(running, names);
        console.note("starting " + Plural.of(running.destination().brokers().size(), "daemon"));
        running.mirror(names, Duration.ofSeconds(ANSWER_SECONDS), console);
        var state = SandboxState.of(running, names);
        dir.write(state);
        leave(running);
        cleanup.leaveAll();
        console.result(output, SandboxReport.of(state).print(output));
    }

    private List<String> topicNames() {
        for (var topic : topics) {
            if (!Names.isTopic(topic) || Names.isInternal(topic)) {
                throw new CliException(
                        ExitCode.USAGE,
                        "--topics: '" + topic + "' is not a valid name for a mirror topic; accepted: 1 to 249 of the"
                                + " characters a-z A-Z 0-9 . _ -, not starting with '__'");
            }
        }
        return List.copyOf(new LinkedHashSet<>(topics));
    }

    /** Also removes the files of a sandbox that has died. */
    private void refuseIfRunning() {
        var state = dir.read();
        if (state.isEmpty()) {
            return;
        }
        var alive = state.get().processes().stream()
                .filter(process -> process.ref().isAlive())
                .map(ProcessEntry::name)
                .toList();
        if (!alive.isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "a sandbox is already running in " + dir.path() + " (" + String.join(", ", alive)
                            + "): stop it with 'mirrorctl sandbox down', or choose another --dir");
        }
        console.note("deleting the files of a stopped sandbox in " + dir.path());
        Trees.delete(Path.of(state.get().socketDir()));
        dir.clear();
    }

    private static void createTopics(Site site, List<String> names) {
        var replicas = (short) Math.min(3, site.source().brokers().size());
        try (var admin = Admin.create(site.application(site.source()))) {
            admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name, Optional.of(PARTITIONS), Optional.of(replicas)))
                            .toList())
                    .all()
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new CliException(
                    ExitCode.UNREACHABLE, "cannot create topics " + names + " on the source: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.INTERNAL, "interrupted while creating topics", e);
        }
    }

    private static void leave(Site site) {
        site.source().leave();
        site.destination().leave();
        site.daemons().values().forEach(daemon -> daemon.process().leave());
    }

    private static String dirArgument(Path path) {
        return path.equals(new SandboxDir().path()) ? "" : " --dir " + path;
    }
}
