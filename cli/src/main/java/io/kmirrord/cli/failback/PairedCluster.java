// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.check.CheckPlan;
import io.kmirrord.cli.check.PermissionCheck;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.statetopic.kafka.Login;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One of the two named clusters of a failback or switchover. It connects on first use. For one thread; blocks. */
public final class PairedCluster implements AutoCloseable {
    private final Invocation call;
    private final Endpoint endpoint;
    private @Nullable Destination state;
    private @Nullable TopicLookup lookup;

    public PairedCluster(Invocation call, Endpoint endpoint) {
        this.call = call;
        this.endpoint = endpoint;
    }

    public String name() {
        return endpoint.name().orElse("this cluster");
    }

    /** Returns the caller's principal on this cluster. */
    public Grantee caller() {
        return Login.grantee(endpoint.config().clientProperties());
    }

    /** Returns a check of the permissions with which this cluster can mirror the topics of another. */
    public PermissionCheck permissionsToMirror(PairedCluster source, CheckPlan plan, Collection<String> topics) {
        return new PermissionCheck(call, plan, topics, endpoint, Optional.of(source.endpoint));
    }

    /** Prints the grants that the caller lacks on this cluster. */
    void printMissingPermissions(Collection<String> topics) {
        CheckPlan plan = new CheckPlan(call.mirror(), Map.of(), List.of(), List.of());
        new PermissionCheck(call, plan, topics, endpoint, Optional.empty()).print();
    }

    /** Returns whether it has a state topic; a cluster on which no daemon has ever run has none. */
    public boolean hasState() {
        try {
            return on(() -> open(false)) != null;
        } catch (CliException e) {
            if (e.error() != CliError.STATE_TOPIC_MISSING) {
                throw e;
            }
            return false;
        }
    }

    /** Runs work on the state topic, which is created if there is none. */
    public <T> T change(Function<Destination, T> work) {
        return on(() -> work.apply(open(true)));
    }

    private Destination open(boolean create) {
        if (state == null) {
            state = call.open(endpoint, create);
        }
        return state;
    }

    /**
     * Checks that the running bridges allow the topics that this cluster is to mirror. Without a state topic, they cannot report.
     *
     * @param error whose values are the mirror and a reason
     */
    public void requireAllowed(Collection<String> topics, CliError error) {
        if (hasState()) {
            change(call::heartbeats).notAllowed(topics).ifPresent(problem -> {
                throw error.withRemedy(
                        "add them to topics.allowed on every node of " + name()
                                + ", upgrade a bridge before 0.8.0, and restart the nodes one at a time; or select the other topics with --topics",
                        call.mirror(),
                        problem + " of " + name());
            });
        }
    }

    public List<MirrorSnapshot> mirrors() {
        return hasState() ? change(read -> read.readToEnd(view -> MirrorSnapshot.of(view, view.mirrors()))) : List.of();
    }

    /** Returns the topics of all mirrors by id. The cluster must have a state topic. */
    Map<UUID, MirroredTopic> directions() {
        return change(read -> read.read(view -> MirroredTopics.byId(view.mirrors().stream()
                .flatMap(mirror -> MirroredTopics.of(view, mirror).stream())
                .toList())));
    }

    public <T> T look(Function<TopicLookup, T> question) {
        return on(() -> {
            if (lookup == null) {
                lookup = call.destinations().topics(endpoint.config());
            }
            return question.apply(lookup);
        });
    }

    /** Makes the remedy of a failure refer to this cluster. */
    private <T> T on(Supplier<T> work) {
        try {
            return work.get();
        } catch (CliException e) {
            throw endpoint.naming(e);
        }
    }

    @Override
    public void close() {
        if (lookup != null) {
            lookup.close();
        }
        if (state != null) {
            state.close();
        }
    }
}
