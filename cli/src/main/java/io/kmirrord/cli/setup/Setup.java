// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.apply.MirrorsFile;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.kafka.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    public SetupReport run(Endpoint destination, Endpoint source) {
        return write(
                survey(options.destination(), destination, "--bootstrap-server", "--command-config"),
                survey(options.source(), source, "--peer-bootstrap-server", "--peer-config"));
    }

    private ClusterFacts survey(String name, Endpoint endpoint, String bootstrapOption, String configOption) {
        GroupSettings groups = options.mirror().groups();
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

    /** Every rejection precedes the first write. */
    SetupReport write(ClusterFacts destination, ClusterFacts source) {
        GeneratedDirectory out = new GeneratedDirectory(layout.out(), false);
        GeneratedDirectory secrets = new GeneratedDirectory(layout.secrets(), true);
        try {
            Optional<MirrorDefinition> earlier = earlierMirror(out);
            Site site = Site.of(withOffsetGap(earlier), destination, source).withKeyStores(layout.secrets());
            Passwords passwords = Passwords.read(layout.secrets());
            site.accounts().forEach(passwords::add);

            Map<String, NodeSettings> nodes = NodeSettings.read(site, out);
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
            // Until the mirror exists, the steps of the earlier run can still be open.
            List<SetupReport.Step> needed = earlier.filter(_ -> destination.hasStateTopic())
                    .map(mirror -> advice.steps(new Rerun(site, written, mirror)))
                    .orElse(steps);
            return new SetupReport(layout.out().toString(), written, notes, needed);
        } catch (IOException e) {
            throw CliError.BAD_FILE.withRemedy(
                    "choose writable directories with --out and --secrets, then retry",
                    layout.out() + " or " + layout.secrets(),
                    e.toString());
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

    /** Keeps the gap of the previous run, unless an option sets it. */
    private SetupOptions withOffsetGap(Optional<MirrorDefinition> earlier) {
        return earlier.map(MirrorDefinition::settings)
                .map(settings -> settings.get(OffsetGaps.SETTING))
                .filter(_ -> !options.settings().containsKey(OffsetGaps.SETTING))
                .map(gap -> options.with(OffsetGaps.SETTING, gap))
                .orElse(options);
    }
}
