// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;

/**
 * A mirror whose source the daemons are to check. This is not an operation, because it changes nothing. Immutable.
 *
 * @param includes topics to try; empty: none
 */
public record CheckPlan(String mirror, Map<String, String> config, List<String> includes, List<String> excludes) {
    /**
     * Returns the plan for an existing mirror.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR
     */
    public static CheckPlan of(StateView view, String mirror) {
        var present = MirrorSnapshot.definition(view, mirror);
        return new CheckPlan(mirror, present.config(), present.includes(), present.excludes());
    }

    /**
     * Returns the request to a node.
     *
     * @param expiresMs until when its daemon may respond, wall clock
     * @param start whether it also previews the start
     */
    public DaemonRequest.CheckRequest request(int node, long expiresMs, boolean start) {
        return new DaemonRequest.CheckRequest(node, config, includes, excludes, expiresMs, start);
    }
}
