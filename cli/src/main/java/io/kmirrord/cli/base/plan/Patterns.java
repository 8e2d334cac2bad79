// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.settings.Names;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Patterns of topics as an operator gives them. Pure. */
public final class Patterns {
    private Patterns() {}

    /**
     * Reads patterns.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_PATTERN
     */
    public static TopicPatterns parse(List<String> texts) {
        try {
            return TopicPatterns.parse(texts);
        } catch (BadPatternException e) {
            throw CliError.BAD_PATTERN.with(e.pattern(), e.why());
        }
    }

    /** Returns the patterns of a record, or nothing if one cannot be read: others may have written the record. */
    public static Optional<TopicPatterns> ofRecord(List<String> texts) {
        try {
            return Optional.of(TopicPatterns.parse(texts));
        } catch (BadPatternException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the patterns, unless they name a topic that is never mirrored.
     *
     * @param reserved names that are internal in this installation, besides those of {@link Names#isInternal}
     * @throws io.kmirrord.cli.base.io.CliException RESERVED_TOPIC
     */
    public static TopicPatterns withoutReserved(TopicPatterns patterns, Set<String> reserved) {
        for (var literal : patterns.literals()) {
            if (Names.isInternal(literal) || reserved.contains(literal)) {
                throw CliError.RESERVED_TOPIC.with(literal);
            }
        }
        return patterns;
    }
}
