// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.settings.Commands;
import java.util.List;

/**
 * The values for the commands in a remedy of the catalogue. Immutable.
 *
 * @param topics the selection; empty for the whole mirror
 * @param onSource whether the remedy is printed for the mirror's source instead of its destination
 */
public record CommandTarget(String mirror, List<String> topics, boolean onSource) {
    /** Returns the whole mirror, as its destination sees it. */
    public static CommandTarget of(String mirror) {
        return new CommandTarget(mirror, List.of(), false);
    }

    /** Fills in a template. A prefix can give the selected topics other names on the source. */
    String fill(String template) {
        return template.replace("MIRROR", mirror)
                .replace("{source} ", onSource ? "" : "--cluster SOURCE ")
                .replace("{destination} ", onSource ? "--cluster DESTINATION " : "")
                .replace("{source topics}", topics.isEmpty() ? "" : " --topics SOURCE_TOPICS")
                .replace(Commands.TOPICS, Commands.topics(topics));
    }
}
