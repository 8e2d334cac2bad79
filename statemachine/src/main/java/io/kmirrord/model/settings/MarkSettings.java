// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;

/**
 * The topics whose stops omit the mark. Immutable.
 *
 * @param stateLogs whether topics that are shaped like a state log omit it
 * @param topics names and RE2 patterns of further topics
 */
public record MarkSettings(boolean stateLogs, List<String> topics) {

    public static final String TOPICS = "unmarked.topics";

    public MarkSettings {
        topics = List.copyOf(topics);
    }
}
