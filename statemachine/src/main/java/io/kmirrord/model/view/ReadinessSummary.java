// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;

/**
 * The coordinator's last readiness report, as the names of its items. Immutable. Component names are those of the JSON.
 *
 * @param evaluated false before the first report, without a running topic, and for earlier releases
 */
public record ReadinessSummary(boolean evaluated, List<String> open, List<String> unknown) {
    public static final ReadinessSummary NONE = new ReadinessSummary(false, List.of(), List.of());

    public ReadinessSummary {
        open = List.copyOf(open);
        unknown = List.copyOf(unknown);
    }
}
