// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Consistency;
import java.util.List;
import java.util.Optional;

/** The advice about a stop that does not rewind its topics to a recovery point. Pure. */
public final class PlainFailover {
    /** The launcher of an archive or a clone passes the directory of its manual. */
    private static final String RECOVERY =
            System.getProperty("kmirrord.manual", "/usr/share/doc/kmirrord") + "/runbooks/failover.md";

    /** The sentence that follows the advice to move the applications. */
    public static final String RECOVER_FIRST =
            "After a plain failover, first recover exactly-once applications and Kafka Streams (" + RECOVERY + ")";

    private PlainFailover() {}

    /** Returns the warning for a cluster in which the new default is not in force yet. Call it on the view's thread. */
    public static Optional<String> duringUpgrade(StateView view, String mirror, long nowMs) {
        List<String> older = Releases.componentsBefore(view, Releases.CURRENT, nowMs);
        return older.isEmpty() || !Consistency.isOn(view, mirror)
                ? Optional.empty()
                : Optional.of("only `failover --consistent` keeps transactions whole until these are upgraded: "
                        + Texts.some(older));
    }
}
