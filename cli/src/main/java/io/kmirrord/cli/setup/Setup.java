// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.apply.MirrorsFile;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.kafka.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs {@code mirrorctl setup}. For one thread; blocks.
 *
 * @param adminFiles the administrators' client files by cluster; only their paths are printed
 */
public record Setup(SetupOptions options, Layout layout, Map<String, Path> adminFiles) {
    /**
     * Reads both clusters, and then writes the directories.
     *
     * @throws CliException SETUP_REJECTED, BAD_SETUP, BAD_FILE, and the errors of a connection
     */
    public SetupReport run(Endpoint destination, Endpoint source, Destinations destinations, Clock clock) {
        GroupSettings groups;
        try {
            GeneratedDirectory out = new GeneratedDirectory(layout.out(), false);
            groups = continued(out, earlierMirror(out)).mirror().groups();
        } catch (IOException e) {
            throw badDirectory(e);
        }
        return write(
                survey(options.destination(), destination, groups, "--bootstrap-server", "--command-config"),
                survey(options.source(), source, groups, "--peer-bootstrap-server", "--peer-config"),
                () -> {
                    try (Destination opened = destinations.open(destination.config(), false, clock)) {
                        return opened.readToEnd(view ->
                                view.mirror(options.source()).map(_ -> MirrorDefinition.of(view, options.source())));
                    }
                });
    }

    private ClusterFacts survey(
            String name, Endpoint endpoint, GroupSettings groups, String bootstrapOption, String configOption) {
        TopicPatterns included = TopicPatterns.parse(groups.includes());
        TopicPatterns excluded = TopicPatterns.parse(groups.excludes());
        try {
            return ClusterSurvey.read(
                    name, endpoint.config(), group -> included.matches(group) && !excluded.matches(group));
        } catch (CliException e) {
            CliException failure = e;
            if (e.error() == CliError.NO_BOOTSTRAP) {
                failure = CliError.BAD_SETUP.with(
                        "a client file without bootstrap.servers", "that property, or " + bootstrapOption);
            } else if (e.error() == CliError.NOT_AUTHORIZED) {
                // Every read that setup cannot do without needs this permission.
                failure = CliError.NOT_AUTHORIZED.withRemedy(
                        "pass an administrator's client file with " + configOption,
                        Login.grantee(endpoint.config().clientProperties())
                                .needs(Permission.DESCRIBE_CLUSTER.onCluster()));
            }
            throw endpoint.naming(failure)
                    .filling(CliException.BOOTSTRAP, bootstrapOption)
                    .filling(CliException.CONFIG, configOption)
                    .in("cluster " + name);
        }
    }

    /**
     * Every rejection precedes the first write.
     *
     * @param state reads the mirror's definition from the destination's state topic; only a rerun calls it
     */
    SetupReport write(ClusterFacts destination, ClusterFacts source, Supplier<Optional<MirrorDefinition>> state) {
        GeneratedDirectory out = new GeneratedDirectory(layout.out(), false);
        GeneratedDirectory secrets = new GeneratedDirectory(layout.secrets(), true);
        try {
            Optional<MirrorDefinition> earlier = earlierMirror(out);
            Site site = Site.of(continued(out, earlier), destination, source).withKeyStores(layout.secrets());
            Passwords passwords = Passwords.read(layout.secrets());
            site.accounts().forEach(passwords::add);

            // Until the mirror exists, all steps of the earlier run can still be open.
            Optional<MirrorDefinition> running = earlier.filter(_ -> destination.hasStateTopic());
            List<String> rerunNotes = new ArrayList<>();
            Optional<MirrorDefinition> stored = running.flatMap(_ -> stored(state, rerunNotes));
            Dismissals dismissed = new Dismissals(List.of(
                    site.options().settings(),
                    stored.map(MirrorDefinition::settings).orElse(Map.of())));
            Map<String, NodeSettings> nodes = NodeSettings.read(site, out, dismissed);
            Advice advice = new Advice(site, layout, passwords, nodes, adminFiles);
            List<String> notes = advice.notes();
            List<SetupReport.Step> steps = advice.steps();
            SiteFiles files = new SiteFiles(site, layout, passwords, nodes);
            Map<String, String> reviewed = files.reviewed();
            reviewed.put(
                    "README.md",
                    SetupReport.readme("Mirror " + source.name() + " to " + destination.name(), notes, steps));

            if (passwords.hasAdditions()) {
                secrets.replace(Passwords.FILE, passwords.text());
            }
            for (Account account : site.accounts()) {
                for (String name : Credentials.supplied(account).keySet()) {
                    secrets.create(site.folder(account) + name);
                }
            }
            List<SetupReport.WrittenFile> written = new ArrayList<>(secrets.write(files.secrets()));
            written.addAll(out.write(reviewed));
            List<SetupReport.Step> needed = running.map(
                            mirror -> advice.steps(new Rerun(site, written, mirror, stored)))
                    .orElse(steps);
            return new SetupReport(
                    layout.out().toString(),
                    written,
                    Stream.concat(notes.stream(), rerunNotes.stream()).toList(),
                    needed);
        } catch (IOException e) {
            throw badDirectory(e);
        }
    }

    private CliException badDirectory(IOException cause) {
        return CliError.BAD_FILE.withRemedy(
                "choose writable directories with --out and --secrets, then retry",
                layout.out() + " or " + layout.secrets(),
                cause.toString());
    }

    /** A rerun can be what repairs the grants, so it must also work without the state topic. */
    private static Optional<MirrorDefinition> stored(Supplier<Optional<MirrorDefinition>> state, List<String> notes) {
        notes.add("Steps that an earlier run printed may still be open: setup cannot see which scripts have run.");
        try {
            return state.get();
        } catch (CliException e) {
            notes.add("The mirror's definition could not be read, so an earlier `apply` may be open too, and only the"
                    + " dismissals in " + Layout.MIRRORS + " count: " + e.detail());
            return Optional.empty();
        }
    }

    private Optional<MirrorDefinition> earlierMirror(GeneratedDirectory out) throws IOException {
        String text = out.read(Layout.MIRRORS);
        List<MirrorDefinition> mirrors = text.isBlank()
                ? List.of()
                : MirrorsFile.read("file " + layout.out().resolve(Layout.MIRRORS), text, Set.of());
        return mirrors.stream()
                .filter(mirror -> mirror.mirror().equals(options.source()))
                .findFirst();
    }

    /** Keeps the settings of the previous run, unless an option sets them, because a default can be wider. */
    private SetupOptions continued(GeneratedDirectory out, Optional<MirrorDefinition> mirror) throws IOException {
        Map<String, String> earlier =
                new TreeMap<>(mirror.map(MirrorDefinition::settings).orElse(Map.of()));
        if (out.read(options.source() + "/" + NodeSettings.BRIDGE_FILE).isEmpty()) {
            // That value followed from --one-way, and ends with it.
            earlier.remove(Precaution.DISMISSED, Site.ONE_WAY_DISMISSED);
        }
        return options.keeping(earlier);
    }
}
