// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.model.settings.Commands;
import io.kmirrord.statetopic.TopicPatterns;

/** The mirror and topics of a move. A suggested command without the selection would open every topic. Immutable. */
public record MoveTarget(String mirror, TopicPatterns patterns) {

    /** Returns the arguments of a command for the same topics, quoted for a POSIX shell. */
    public String arguments() {
        return mirror + Commands.topics(patterns.texts());
    }
}
