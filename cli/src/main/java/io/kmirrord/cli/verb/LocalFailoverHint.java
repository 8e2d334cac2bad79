// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.plan.OffsetGapPlan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.OffsetGaps;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Names the command that fails over without the state topic.
 *
 * @param patterns the {@code --topics} of the failover, so that the command opens no other topics
 */
record LocalFailoverHint(String mirror, List<String> patterns, OffsetGapPlan gap) {
    /** Errors that a leaderless, truncated, deleted or recreated state topic causes. */
    private static final Set<CliError> OF_STATE_TOPIC = EnumSet.of(
            CliError.LEADERLESS,
            CliError.STATE_TOPIC_MISSING,
            CliError.STATE_TOPIC_LOST,
            CliError.WRONG_STATE_TOPIC,
            CliError.FOREIGN_FORMAT,
            CliError.UNKNOWN_MIRROR,
            CliError.NO_TOPIC_MATCHES,
            CliError.UNREACHABLE,
            CliError.OUT_OF_TIME);

    String text() {
        String topics = patterns.isEmpty() ? "" : " --topics " + Texts.shellWord(String.join(",", patterns));
        return "If the state topic is unavailable or has lost records, run `kmirrord --failover "
                + Texts.shellWord(mirror) + topics + gap.option()
                + " --yes /etc/kmirrord/main.properties` as the daemon's user on each broker host"
                + (gap.flag().isPresent() ? "" : ", with --offset-gap if the mirror sets " + OffsetGaps.SETTING);
    }

    /** Returns the error, with the hint in its remedy if the state topic can be the cause. */
    CliException addTo(CliException failure) {
        return OF_STATE_TOPIC.contains(failure.error())
                ? failure.withRemedy(failure.remedy() + ". " + text())
                : failure;
    }
}
