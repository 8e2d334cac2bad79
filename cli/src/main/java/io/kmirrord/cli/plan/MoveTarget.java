// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.io.CliException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;

/** The mirror and topics of a move. A suggested command without the selection would open every topic. Immutable. */
public record MoveTarget(String mirror, TopicPatterns patterns) {
    private static final List<String> MOVES =
            List.of("failover", "plan failover", "promote", "plan switchover", "stop");

    /** Returns the arguments of a command for the same topics, quoted for a POSIX shell. */
    public String arguments() {
        return mirror + (patterns.isEmpty() ? "" : " --topics " + Texts.shellWord(String.join(",", patterns.texts())));
    }

    /** Adds the selection to the moves that an error suggests, because the catalogue of errors knows only the mirror. */
    public CliException keptIn(CliException failure) {
        String remedy = failure.remedy();
        for (String move : MOVES) {
            String command = "`mirrorctl " + move + " ";
            remedy = remedy.replace(command + mirror + "`", command + arguments() + "`");
        }
        return remedy.equals(failure.remedy()) ? failure : failure.withRemedy(remedy);
    }
}
