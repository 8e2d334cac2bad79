// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.setup.SetupReport.Step;
import io.kmirrord.model.permission.Coverage;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the points that a reviewer must know, and the steps that remain. Reads only whether the supplied credentials exist. */
record Advice(
        Site site, Layout layout, Passwords passwords, Map<String, NodeSettings> nodes, Map<String, Path> adminFiles) {
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        SetupOptions options = site.options();
        nodes.values().stream()
                .map(NodeSettings::topicsAllowed)
                .distinct()
                .forEach(allowed -> notes.add(
                        allowed.equals("*")
                                ? "The bridge allows all topics, so adding one needs no restart. Whoever controls a daemon or the operator role can then close, overwrite or empty any topic of its cluster. To harden that, list the topics with `--topics-allowed`."
                                : "The bridge allows only the topics " + allowed
                                        + ". Changing that with `--topics-allowed` needs a rolling restart."));
        List<String> unmatched = options.topics().unmatchedBy(site.source().topics());
        if (!unmatched.isEmpty()) {
            notes.add("No topic on " + options.source() + " matches " + String.join(", ", unmatched) + " yet.");
        }
        if (site.clusters().stream().anyMatch(cluster -> !site.grants(cluster).isEmpty())) {
            wideGrants(notes);
        }
        if (options.mirror().acls().enabled()) {
            notes.add("The mirror syncs the applications' ACLs, which lets the administrators of " + options.source()
                    + " grant them access on " + options.destination()
                    + ". If another tool manages the ACLs, repeat this command with `--set " + Site.ACL_SYNC
                    + "=false`.");
        }
        notes.addAll(site.acls().notes());
        if (site.source().mayAllowEveryone()
                && !site.source().brokers().configs().isEmpty()
                && !site.destination().mayAllowEveryone()
                && !site.grants(site.destination()).isEmpty()) {
            notes.add("Applications that use " + options.source() + " without ACLs need their own on "
                    + options.destination() + ". The grants close the mirrored topics on that cluster, even with "
                    + ClusterFacts.ALLOW_EVERYONE + ".");
        }
        site.clusters().forEach(cluster -> security(cluster, notes));
        site.installed().forEach(cluster -> limits(cluster, notes));
        return notes;
    }

    private void wideGrants(List<String> notes) {
        List<String> topics = site.options().topics().texts();
        List<String> groups = site.options().mirror().groups().includes();
        topics.forEach(pattern -> inexact(Resource.Type.TOPIC, pattern).ifPresent(notes::add));
        groups.forEach(pattern -> inexact(Resource.Type.GROUP, pattern).ifPresent(notes::add));
        List<String> prefixes = site.options().topicResources().stream()
                .filter(resource -> resource.prefixed() || resource.isWildcard())
                .map(Resource::text)
                .toList();
        if (!prefixes.isEmpty()) {
            notes.add("An ACL cannot select the suffix " + Scope.RECOVERED
                    + ", so the recovery role can create and write " + String.join(" and ", prefixes)
                    + ". Give its credentials only to the people who repair after a failover.");
        }
    }

    private static Optional<String> inexact(Resource.Type type, String pattern) {
        return Optional.of(Coverage.of(type, pattern))
                .filter(coverage -> !coverage.exact())
                .map(coverage ->
                        "An ACL cannot express the pattern " + Commands.word(pattern) + ", so the grants cover "
                                + coverage.resources().stream()
                                        .map(Resource::text)
                                        .distinct()
                                        .collect(Collectors.joining(" and "))
                                + ". To narrow them, use names and patterns of the form PREFIX.*.");
    }

    private void security(ClusterFacts cluster, List<String> notes) {
        ClientSecurity security = cluster.security();
        if (cluster.mayAllowEveryone() && !site.grants(cluster).isEmpty()) {
            notes.add(cluster.name() + (cluster.brokers().configs().isEmpty() ? " may set " : " sets ")
                    + ClusterFacts.ALLOW_EVERYONE + ", so the first ACL on a resource can lock out its clients. "
                    + GrantsScript.FILE + " stops before such an ACL, and explains the choices.");
        }
        if (cluster.acls().isPresent()
                && site.accounts(cluster).stream()
                        .anyMatch(account -> account.principal().isEmpty())) {
            notes.add(
                    cluster.name()
                            + " has an authorizer, but this listener does not authenticate, so no ACLs are generated. If User:ANONYMOUS lacks permissions, use another listener.");
        }
        if (!security.verifiesHosts()) {
            notes.add("A certificate of " + cluster.name()
                    + " lacks its broker's advertised name, so the generated files disable host name verification, as your"
                    + " client file does. Any holder of a certificate from the same authority can then pose as a broker."
                    + " After you have replaced the certificates, run setup again.");
        }
        if (security.shared().containsKey(ClientSecurity.AUDIENCE)) {
            notes.add(
                    "Kafka's login handler sends the OAuth audience for " + cluster.name()
                            + " in the token URL. If the endpoint ignores it there, make it the default audience of the clients.");
        }
        if (security.exposesCredentials()) {
            notes.add("Clients send their credentials for " + cluster.name()
                    + " without TLS. Prefer an encrypted listener and token endpoint.");
        }
        if (security.mechanism().equals(ClientSecurity.OAUTH)
                || security.mechanism().equals(ClientSecurity.KERBEROS)) {
            notes.add("The files for " + cluster.name() + " authenticate with each principal's name as its "
                    + (security.mechanism().equals(ClientSecurity.OAUTH) ? "OAuth client id" : "Kerberos principal")
                    + ". Edit them if the brokers map names.");
        }
    }

    private static void limits(ClusterFacts cluster, List<String> notes) {
        if (!cluster.lowDisks().isEmpty()) {
            notes.add(
                    "On " + cluster.name() + ", a log directory of " + KafkaVersions.named(cluster.lowDisks())
                            + " has less than 10 GiB or 5% free, which stops replication. Free space, or add disk.floor.bytes to bridge.properties before the restart.");
        }
        if (!cluster.versions().newer().isEmpty()) {
            notes.add("On " + cluster.name() + ", Kafka may be newer than 4.4 on "
                    + KafkaVersions.named(cluster.versions().newer()) + ". " + NodeFiles.SCRIPT
                    + " stops if the bridge does not support it.");
        }
    }

    List<Step> steps() {
        List<Step> steps = preparation(_ -> true);
        site.installed().forEach(cluster -> steps.add(installation(cluster)));
        steps.addAll(mirrorSteps());
        return steps;
    }

    /** Returns only the steps that the changes of a rerun need. */
    List<Step> steps(Rerun rerun) {
        List<Step> steps = preparation(cluster -> rerun.isRepeated() || hasNewGrants(cluster, rerun));
        site.installed().forEach(cluster -> update(cluster, rerun).ifPresent(steps::add));
        String mirrorctl = "mirrorctl --cluster " + site.destination().name() + " ";
        String mirror = site.source().name();
        definition(rerun, mirrorctl + "apply -f " + layout.word(Layout.MIRRORS)).ifPresent(steps::add);
        if (!rerun.unstarted().isEmpty()) {
            // Without the option, the command would also select topics that were stopped.
            String topics = Commands.word(String.join(",", rerun.unstarted()));
            steps.add(step("Start the new topics.", mirrorctl + "start " + mirror + " --topics " + topics));
        }
        return steps;
    }

    /** What only the mirror has can be the operator's newer choice, so that alone lists no command. */
    private Optional<Step> definition(Rerun rerun, String apply) {
        boolean changed = rerun.needsApply()
                && !rerun.changed(layout.out().resolve(Layout.MIRRORS)).isEmpty();
        if (changed || !rerun.unapplied().isEmpty()) {
            List<String> details = new ArrayList<>();
            rerun.unapplied().forEach(setting -> details.add("sets " + setting));
            rerun.surplus().forEach(entry -> details.add("removes " + entry));
            return Optional.of(new Step("Change the mirror.", details, List.of(apply)));
        }
        String text = "The mirror has more than " + Layout.MIRRORS
                + ". Keep it with --set or --topics, or remove it with `" + apply + "`.";
        return Optional.of(new Step(text, rerun.surplus(), List.of()))
                .filter(step -> !step.details().isEmpty());
    }

    /** Where everyone may be allowed, the script names the cluster's ACLs, so it also changes because it has run. */
    private boolean hasNewGrants(ClusterFacts cluster, Rerun rerun) {
        return rerun.changed(layout.out().resolve(cluster.name())).contains(GrantsScript.FILE)
                && !(cluster.mayAllowEveryone() && site.isGranted(cluster));
    }

    /** Kafka restarts only for its own settings and the bridge's. */
    private Optional<Step> update(ClusterFacts cluster, Rerun rerun) {
        List<String> changed = new ArrayList<>(rerun.changed(layout.out().resolve(cluster.name())));
        changed.addAll(rerun.changed(layout.secrets().resolve(cluster.name())));
        changed.removeAll(List.of(GrantsScript.FILE, GrantsScript.REVOKE_FILE, BrokerChanges.FILE));
        if (changed.contains(NodeSettings.BRIDGE_FILE)
                || !brokers(cluster).pending().isEmpty()) {
            return Optional.of(installation(cluster));
        }
        if (changed.isEmpty()) {
            String text = "Review the broker settings of " + cluster.name() + ".";
            return Optional.of(new Step(text, brokerAdvice(cluster), List.of()))
                    .filter(step -> !step.details().isEmpty());
        }
        return Optional.of(new Step(
                "On each broker of " + cluster.name() + ", copy " + nodeDirectories(cluster) + ", and install the files"
                        + (changed.contains(NodeFiles.DAEMON_FILE) ? "; then restart the daemon" : "")
                        + ". Kafka needs no restart.",
                brokerAdvice(cluster),
                List.of(installCommand(cluster))));
    }

    private BrokerChanges brokers(ClusterFacts cluster) {
        return Objects.requireNonNull(nodes.get(cluster.name())).brokers();
    }

    private List<String> brokerAdvice(ClusterFacts cluster) {
        return brokers(cluster).advice().stream()
                .map(line -> "not changed: " + line)
                .toList();
    }

    private String installCommand(ClusterFacts cluster) {
        return "sh " + layout.word(cluster.name() + "/" + NodeFiles.SCRIPT) + " /opt/kafka/libs";
    }

    private String nodeDirectories(ClusterFacts cluster) {
        boolean secrets =
                site.clusters().stream().anyMatch(one -> one.security().authenticates());
        return layout.out().resolve(cluster.name())
                + (secrets ? " and " + layout.secrets().resolve(cluster.name()) : "");
    }

    /** @param granting selects the clusters whose scripts are to be run */
    private List<Step> preparation(Predicate<ClusterFacts> granting) {
        List<Step> steps = new ArrayList<>();
        List<String> missing = missingCredentials();
        if (!missing.isEmpty()) {
            steps.add(new Step("Supply these credentials, with mode 0600, and run setup again.", missing, List.of()));
        }
        String[] scripts = site.clusters().stream()
                .filter(cluster -> granting.test(cluster) && new GrantsScript(site, cluster, layout).isNeeded())
                .map(cluster -> "sh " + layout.word(cluster.name() + "/" + GrantsScript.FILE) + " "
                        + Commands.word(adminFiles
                                .getOrDefault(cluster.name(), Path.of("ADMIN_CLIENT_FILE"))
                                .toString()))
                .toArray(String[]::new);
        if (scripts.length > 0) {
            steps.add(step("Review and run the scripts that create the users and ACLs.", scripts));
        }
        return steps;
    }

    private Credentials credentials(Account account) {
        return new Credentials(account, Layout.real(layout.secrets()).toString(), passwords);
    }

    private List<String> missingCredentials() {
        Set<String> missing = new LinkedHashSet<>();
        for (Account account : site.accounts()) {
            credentials(account)
                    .missingPasswords()
                    .forEach(key -> missing.add(layout.secrets().resolve(Passwords.FILE) + ": the value of " + key));
            Credentials.supplied(account).forEach((name, content) -> {
                Path file = layout.secrets().resolve(site.folder(account) + name);
                if (Files.notExists(file)) {
                    missing.add(file + ": " + content + " of " + account.principal());
                }
            });
        }
        return List.copyOf(missing);
    }

    private Step installation(ClusterFacts cluster) {
        BrokerChanges changes = brokers(cluster);
        boolean archives = site.options().archives();
        List<String> details = new ArrayList<>();
        List<String> commands = new ArrayList<>(List.of(installCommand(cluster)));
        changes.pending()
                .forEach((key, value) -> details.add(
                        Printable.line(cluster.name() + "/" + BrokerChanges.FILE + " sets " + key + "=" + value)));
        details.addAll(brokerAdvice(cluster));
        if (!changes.pending().isEmpty()) {
            commands.add("cat " + layout.word(cluster.name() + "/" + BrokerChanges.FILE)
                    + " >> /etc/kafka/server.properties");
        }
        if (archives) {
            details.add(
                    "after the restart, run `/opt/kmirrord/bin/kmirrord /opt/kmirrord/etc/main.properties` as the user kmirrord on each broker");
        } else {
            commands.addAll(List.of("systemctl restart kafka", "systemctl enable --now kmirrord@main"));
        }
        return new Step(
                "On one node of " + cluster.name() + " at a time, "
                        + (archives ? "unpack the archives" : "install the packages") + ", copy "
                        + nodeDirectories(cluster)
                        + ", and restart the node. Adjust Kafka's paths. A dedicated controller needs only the bridge.",
                details,
                commands);
    }

    private List<Step> mirrorSteps() {
        String mirrorctl = "mirrorctl --cluster " + site.destination().name() + " ";
        String mirror = site.source().name();
        List<Step> steps = new ArrayList<>();
        String urls = site.accounts().stream()
                .filter(account -> site.folder(account).isEmpty())
                .map(account -> credentials(account).client())
                .flatMap(client -> Stream.ofNullable(client.get(ClientSecurity.TOKEN_URL)))
                .distinct()
                .collect(Collectors.joining(","));
        if (!urls.isEmpty()) {
            steps.add(step(
                    "Allow mirrorctl to obtain OAuth tokens.",
                    "export MIRRORCTL_JVM_OPTIONS=" + Commands.word(ClientSecurity.allowing(urls))));
        }
        steps.add(step(
                "Create and start the mirror.",
                "export MIRRORCTL_CLUSTERS=" + layout.word(Layout.OPERATOR_CLUSTERS),
                mirrorctl + "apply -f " + layout.word(Layout.MIRRORS),
                mirrorctl + "start " + mirror));
        steps.add(step(
                "Create the applications' users and quotas on "
                        + site.destination().name() + ", and test the applications in a drill. Replace TOPIC.",
                mirrorctl + "failover " + mirror + " --drill --topics TOPIC",
                mirrorctl + "end-drill " + mirror));
        steps.add(step("Check the result.", mirrorctl + "check " + mirror + " --strict"));
        return steps;
    }

    private static Step step(String text, String... commands) {
        return new Step(text, List.of(), List.of(commands));
    }
}
