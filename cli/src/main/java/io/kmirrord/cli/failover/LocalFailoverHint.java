// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.StateTopicErrors;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Names the command that fails over without the state topic.
 *
 * @param patterns the {@code --topics} of the failover, so that the command opens no other topics
 */
record LocalFailoverHint(String mirror, TopicPatterns patterns, OffsetGapPlan gap) {
    String text() {
        String topics = Commands.topics(patterns.texts());
        return "If the state topic is unavailable or has lost records, run `kmirrord --failover "
                + Commands.word(mirror) + topics + gap.option()
                + " --yes /etc/kmirrord/main.properties` as the daemon's user on each broker host"
                + (gap.flag().isPresent() ? "" : ", with --offset-gap if the mirror sets " + OffsetGaps.SETTING);
    }

    /** Returns the error, with the hint in its remedy if the state topic can be the cause. An unknown name alone is usually mistyped. */
    CliException addTo(CliException failure, BooleanSupplier stateIsSuspect) {
        boolean unknownName = failure.error() == CliError.UNKNOWN_MIRROR
                || failure.error() == CliError.UNKNOWN_SOURCE
                || failure.error() == CliError.NO_TOPIC_MATCHES;
        return StateTopicErrors.includes(failure) || (unknownName && stateIsSuspect.getAsBoolean())
                ? failure.withAdvice(text())
                : failure;
    }

    /**
     * Returns whether the state topic may have lost the selected topics: a daemon reports a fence that it lacks, or the daemons do not
     * work, as after a loss of records. Blocks.
     */
    boolean isSuspect(Invocation call, Destination state) {
        try {
            Heartbeats heartbeats = call.heartbeats(state);
            List<RecordValue.Heartbeat> recent = heartbeats.byNode().entrySet().stream()
                    .filter(node -> heartbeats.silentMs(node.getKey()) == 0)
                    .map(Map.Entry::getValue)
                    .toList();
            return recent.isEmpty()
                    || recent.stream()
                            .anyMatch(heartbeat -> !heartbeat.problem().isEmpty())
                    || state.read(view -> recent.stream()
                            .flatMap(heartbeat -> heartbeat.forgotten().stream())
                            .anyMatch(one -> one.mirror().equals(mirror)
                                    && (patterns.isEmpty() || patterns.matches(one.topic()))
                                    && one.isForgotten(view)));
        } catch (CliException e) {
            // The result of the failover must not be replaced by this error.
            call.note("cannot read the daemons' heartbeats: " + e.detail());
            return true;
        }
    }
}
