// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.setup.SetupReport.Result;
import io.kmirrord.cli.setup.SetupReport.WrittenFile;
import io.kmirrord.model.settings.Spelling;
import io.kmirrord.statetopic.TopicPatterns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes of a run in a site whose mirror already exists. Immutable.
 *
 * @param earlier the definition in the file before this run
 * @param stored the definition in the cluster, if it is known
 */
record Rerun(Site site, List<WrittenFile> files, MirrorDefinition earlier, Optional<MirrorDefinition> stored) {
    private List<String> earlierTopics() {
        return Objects.requireNonNullElse(earlier.topics(), List.of());
    }

    /** Returns the patterns that are new, and those of an earlier run whose topics are still only on the source. */
    List<String> unstarted() {
        TopicPatterns topics = site.options().topics();
        List<String> absent =
                new ArrayList<>(topics.unmatchedBy(site.destination().topics()));
        absent.removeAll(topics.unmatchedBy(site.source().topics()));
        return topics.texts().stream()
                .filter(pattern -> absent.contains(pattern) || !earlierTopics().contains(pattern))
                .toList();
    }

    /** Returns whether the steps of an earlier run are still open, so that an unchanged script may not have run. */
    boolean isRepeated() {
        return unstarted().stream().anyMatch(earlierTopics()::contains);
    }

    /** Returns whether the definition differs in more than added patterns, which a start adds itself. */
    boolean needsApply() {
        return !site.options().topics().texts().containsAll(earlierTopics())
                || !site.options().settings().equals(settings(earlier));
    }

    /** Returns the settings of the file that the mirror is known to lack, or to have with another value. */
    List<String> unapplied() {
        return stored.stream()
                .flatMap(mirror -> Spelling.canonical(site.options().settings()).entrySet().stream()
                        .filter(setting -> !settings(mirror).entrySet().contains(setting)))
                .map(Object::toString)
                .toList();
    }

    /** Returns the settings and patterns that only the mirror has. They were dropped from the file, or added with another command. */
    List<String> surplus() {
        return stored.stream()
                .flatMap(mirror -> Stream.concat(
                        settings(mirror).entrySet().stream()
                                .filter(setting -> !site.options().settings().containsKey(setting.getKey()))
                                .map(Object::toString),
                        Objects.requireNonNullElse(mirror.topics(), List.<String>of()).stream()
                                .filter(pattern ->
                                        !site.options().topics().texts().contains(pattern))
                                .map(pattern -> "the pattern " + pattern)))
                .toList();
    }

    private static Map<String, String> settings(MirrorDefinition mirror) {
        return Objects.requireNonNullElse(mirror.settings(), Map.of());
    }

    /** Returns the names of the changed files at or below a path. */
    List<String> changed(Path path) {
        return files.stream()
                .filter(file -> file.result() == Result.WRITTEN || file.result() == Result.CONFLICT)
                .map(file -> Path.of(file.path()))
                .filter(file -> file.startsWith(path))
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }
}
