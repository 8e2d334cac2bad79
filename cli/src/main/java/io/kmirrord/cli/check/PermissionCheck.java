// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.check.PermissionReport.Need;
import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.MissingGrant;
import io.kmirrord.model.permission.Needs;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.PermissionOutcome;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * Collects the missing permissions of all roles on both clusters of a mirror: it tests the caller's, and receives the daemons' from their
 * check. For one thread; blocks.
 */
public final class PermissionCheck {
    private final Invocation call;
    private final Authorizer authorizer;
    private final CheckPlan plan;
    private final List<String> topics;
    private final Set<Precaution> dismissed;
    private final Cluster destination;
    private final Cluster source;
    private final Set<String> untested = new LinkedHashSet<>();
    private boolean callerTested;
    private boolean silent;
    private boolean sourceLost;

    private record Entry(MissingGrant missing, Need need) {}

    private static final class Cluster {
        private final String name;
        private final Optional<Endpoint> endpoint;
        private final Set<Entry> entries = new LinkedHashSet<>();
        private String servers = "";
        private boolean authorizes;

        Cluster(Optional<Endpoint> endpoint, String otherwise) {
            this.name = endpoint.flatMap(Endpoint::name).orElse(otherwise);
            this.endpoint = endpoint;
        }

        void add(MissingGrant missing) {
            entries.add(new Entry(missing, missing.required() ? Need.REQUIRED : Need.RECOMMENDED));
        }
    }

    /**
     * Sends no request yet.
     *
     * @param topics those of the mirror that exist, by the destination's names
     * @param source empty if the caller has no credentials for it
     */
    public PermissionCheck(
            Invocation call,
            CheckPlan plan,
            Collection<String> topics,
            Endpoint destination,
            Optional<Endpoint> source) {
        this.call = call;
        TopicPatterns excludes = Patterns.parse(plan.excludes());
        this.topics = topics.stream().filter(topic -> !excludes.matches(topic)).toList();
        this.authorizer = call.destinations().authorizer();
        this.plan = plan;
        this.dismissed = Precaution.dismissed(plan.config());
        this.destination = new Cluster(Optional.of(destination), "the destination");
        this.source = new Cluster(source, "the source");
    }

    /** Returns the check of a mirror on the command's cluster. Its source is the named cluster with the name of the source profile. */
    public static PermissionCheck of(Invocation call, CheckPlan plan, Collection<String> topics) {
        Endpoint cluster = call.cluster();
        try {
            Optional<Endpoint> source = Optional.ofNullable(plan.config().get(SourceSettings.PROFILE))
                    .filter(profile ->
                            cluster.name().isPresent() && cluster.peers().contains(profile))
                    .map(cluster::peer);
            return new PermissionCheck(call, plan, topics, cluster, source);
        } catch (CliException e) {
            PermissionCheck check = new PermissionCheck(call, plan, topics, cluster, Optional.empty());
            check.untested.add("the caller on the source: " + e.detail());
            return check;
        }
    }

    /** Tests the caller on both clusters, and looks for a principal with the recovery role. */
    private void testCaller() {
        TopicNames names = TopicNames.of(plan.config());
        test(destination, config -> needs(scope(config).onDestination(names), topics));
        if (sourceLost) {
            // A source that accepts connections but does not respond would cost a timeout for each of its addresses.
            untested.add("all roles on " + source.name + ": no daemon can reach it");
        } else if (!dismissed.contains(Precaution.FAILBACK)) {
            if (source.endpoint.isEmpty()
                    && destination.authorizes
                    && plan.config().containsKey(SourceSettings.PROFILE)) {
                call.note(
                        "your own permissions on the source were not tested; that needs --cluster, and a named cluster "
                                + plan.config().get(SourceSettings.PROFILE));
            }
            List<String> onSource = topics.stream()
                    .flatMap(topic -> names.source(topic).stream())
                    .toList();
            test(
                    source,
                    config -> needs(
                            scope(config).onSource(names, config.stateTopic(), config.progressTopic()), onSource));
        }
    }

    private Needs needs(Scope scope, Collection<String> existing) {
        return new Needs(Role.OPERATOR, scope, plan.mirror(), existing, List.of());
    }

    private Scope scope(StateTopicConfig config) {
        Optional<MirrorSettings> settings = MirrorSettings.usable(plan.config());
        return new Scope(
                config.stateTopic(),
                config.progressTopic(),
                plan.includes().stream()
                        .filter(pattern -> !plan.excludes().contains(pattern))
                        .toList(),
                settings.map(MirrorSettings::groups)
                        .map(GroupSettings::includes)
                        .orElse(List.of(".*")),
                settings.map(Feature::of).orElseGet(Feature::defaults));
    }

    private void test(Cluster cluster, Function<StateTopicConfig, Needs> needsOf) {
        if (cluster.endpoint.isEmpty()) {
            return;
        }
        try {
            StateTopicConfig config = cluster.endpoint.get().config();
            cluster.servers = config.bootstrapServers();
            Map<String, Object> client = config.clientProperties();
            Needs operator = needsOf.apply(config);
            // Without a topic, there is nothing to recover.
            boolean recovery = !dismissed.contains(Precaution.FAILBACK)
                    && !operator.scope().topics().isEmpty();
            Set<Grant> tests = new LinkedHashSet<>(operator.tests());
            if (recovery) {
                tests.addAll(operator.of(Role.RECOVERY).tests());
            }
            Optional<Set<Grant>> denied = authorizer.denied(client, tests);
            cluster.authorizes = denied.isPresent();
            if (denied.isPresent()) {
                operator.missing(Login.certainPrincipal(client).orElse(""), denied.get()::contains)
                        .forEach(cluster::add);
                if (recovery
                        && !operator.of(Role.RECOVERY)
                                .missing("", denied.get()::contains)
                                .isEmpty()) {
                    findRecovery(cluster, operator.of(Role.RECOVERY), authorizer.topicAcls(client));
                }
            }
        } catch (KafkaException e) {
            untested.add("the caller on " + cluster.name + ": " + Printable.shortLine(Problems.text(e)));
        } catch (CliException e) {
            untested.add("the caller on " + cluster.name + ": " + e.detail());
        }
    }

    /** The role is separate so that operators need not have it. If no principal has it, the caller chooses the principal. */
    private void findRecovery(Cluster cluster, Needs needs, Optional<AclList> acls) {
        List<MissingGrant> all = needs.missing("", test -> true);
        if (acls.isPresent()) {
            acls.get().missingForRecovery(needs).orElse(all).forEach(cluster::add);
        } else {
            untested.add("the recovery role on " + cluster.name + ": the caller cannot list the ACLs");
            all.forEach(missing -> cluster.entries.add(new Entry(missing, Need.CANDIDATE)));
        }
    }

    /** Adds the results of the daemons that have responded. */
    public void add(List<CheckOutcome> outcomes) {
        sourceLost = !outcomes.isEmpty() && outcomes.stream().allMatch(CheckOutcome::isSourceUnreachable);
        outcomes.forEach(outcome -> add(outcome.permissions()));
    }

    private void add(PermissionOutcome outcome) {
        untested.addAll(outcome.untested());
        if (source.servers.isEmpty()) {
            source.servers = outcome.sourceServers();
        }
        outcome.missing().forEach(missing -> (missing.role() == Role.MIRROR ? source : destination).add(missing));
    }

    /** Makes all grants of the daemons' role candidates: a daemon that cannot use the state topic cannot report that, or its principal. */
    public void addSilentDaemon() {
        silent = true;
    }

    private void addCandidates() {
        Scope scope = scope(destination.endpoint.orElseThrow().config()).onDestination(TopicNames.of(plan.config()));
        Permission.grants(scope, Role.DAEMON)
                .forEach(grant -> destination.entries.add(
                        new Entry(new MissingGrant(Role.DAEMON, "", false, grant), Need.CANDIDATE)));
    }

    /** Runs work that one missing permission would end, and prints all missing ones before such an error. */
    public <T> T explaining(Supplier<T> work) {
        try {
            return work.get();
        } catch (CliException e) {
            if (e.error() == CliError.NOT_AUTHORIZED || e.error() == CliError.REFUSED_BY_DAEMON || silent) {
                print();
            }
            throw e;
        }
    }

    /** Prints the result as notes, for a command whose own report is about something else. */
    public void print() {
        PermissionReport report = report();
        report.untested().forEach(why -> call.note("warning: permissions were not tested: " + why));
        report.lines().forEach(call::note);
    }

    /** Returns what is known so far. The first call tests the caller. */
    public PermissionReport report() {
        if (!callerTested) {
            callerTested = true;
            testCaller();
        }
        if (silent && destination.authorizes) {
            addCandidates();
        }
        List<PermissionReport.ClusterGrants> clusters = new ArrayList<>();
        for (Cluster cluster : List.of(destination, source)) {
            List<PermissionReport.Missing> grants = cluster.entries.stream()
                    .filter(entry -> !isDismissed(entry))
                    .sorted(Comparator.comparing(
                                    (Entry entry) -> entry.missing().role())
                            .thenComparing(Entry::need))
                    .map(entry -> missing(cluster, entry))
                    .toList();
            if (!grants.isEmpty()) {
                clusters.add(new PermissionReport.ClusterGrants(cluster.name, grants));
            }
        }
        return new PermissionReport(clusters, List.copyOf(untested));
    }

    /** The operator cannot dismiss what replication needs. */
    private boolean isDismissed(Entry entry) {
        Role role = entry.missing().role();
        if (role != Role.DAEMON && role != Role.MIRROR) {
            return dismissed.contains(Precaution.PERMISSIONS);
        }
        return entry.need() == Need.RECOMMENDED
                && (dismissed.contains(Precaution.PERMISSIONS)
                        || (dismissed.containsAll(Set.of(Precaution.QUOTAS, Precaution.BROKER_SETTINGS))
                                && role == Role.MIRROR
                                && entry.missing().grant().equals(Permission.DESCRIBE_CLUSTER_CONFIGS.onCluster())));
    }

    private static PermissionReport.Missing missing(Cluster cluster, Entry entry) {
        MissingGrant missing = entry.missing();
        String principal = missing.principal();
        return new PermissionReport.Missing(
                missing.role(),
                principal.isEmpty() ? null : principal,
                entry.need(),
                List.copyOf(missing.grant().operations()),
                missing.grant().resource().text(),
                missing.grant()
                        .command(
                                cluster.servers,
                                principal.isEmpty() ? missing.role().placeholder() : Commands.word(principal)));
    }
}
