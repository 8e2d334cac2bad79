// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.setup.SetupReport.Result;
import io.kmirrord.cli.setup.SetupReport.WrittenFile;
import java.nio.file.Path;
import java.util.List;

/**
 * The changes of a run in a site whose mirror already exists. Immutable.
 *
 * @param addedTopics the patterns that the mirror's earlier definition lacks
 */
record Rerun(List<WrittenFile> files, List<String> addedTopics) {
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
