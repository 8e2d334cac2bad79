// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.TopicLookup;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One of the two named clusters of a failback or switchover. It connects on first use. For one thread; blocks. */
final class PairedCluster implements AutoCloseable {
    private final ClusterVerb verb;
    private final ClusterOptions options;
    private @Nullable Destination state;
    private @Nullable TopicLookup lookup;

    PairedCluster(ClusterVerb verb, ClusterOptions options) {
        this.verb = verb;
        this.options = options;
    }

    String name() {
        return options.cluster().orElseThrow();
    }

    /** Returns whether it has a state topic; a cluster on which no daemon has ever run has none. */
    boolean hasState() {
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
    <T> T change(Function<Destination, T> work) {
        return on(() -> work.apply(open(true)));
    }

    private Destination open(boolean create) {
        if (state == null) {
            state = verb.open(options, create);
        }
        return state;
    }

    List<MirrorSnapshot> mirrors() {
        return hasState() ? change(read -> read.readToEnd(view -> MirrorSnapshot.of(view, view.mirrors()))) : List.of();
    }

    <T> T look(Function<TopicLookup, T> question) {
        return on(() -> {
            if (lookup == null) {
                lookup = verb.context()
                        .destinations()
                        .topics(options.destination(verb.context().environment()));
            }
            return question.apply(lookup);
        });
    }

    /** Makes the remedy of a failure refer to this cluster. */
    private <T> T on(Supplier<T> work) {
        try {
            return work.get();
        } catch (CliException e) {
            throw options.naming(e, verb.context().environment());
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
