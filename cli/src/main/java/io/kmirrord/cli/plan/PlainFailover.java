// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.statemachine.settings.MirrorSettings;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.OrderAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The advice about a failover without {@code --consistent}, for its plan, its prompt and its result. Pure. */
public final class PlainFailover {
    /** The launcher of an archive or a clone passes the directory of its manual. */
    private static final String RECOVERY =
            System.getProperty("kmirrord.manual", "/usr/share/doc/kmirrord") + "/runbooks/failover.md";

    /** The warning of a plan for a mirror that cannot fail over consistently. */
    public static final String EXACTLY_ONCE =
            "exactly-once applications, including Kafka Streams, can have wrong state after a failover, without any error; keep them stopped until you have rebuilt it: "
                    + RECOVERY;

    /** The sentence that follows the advice to move the applications. */
    public static final String RECOVER_FIRST =
            "After a plain failover, first recover exactly-once applications and Kafka Streams (" + RECOVERY + ")";

    private PlainFailover() {}

    /** Returns whether a mirror with these settings can fail over consistently. */
    public static boolean ignoresProtection(Map<String, String> config) {
        return MirrorSettings.usable(config)
                .filter(settings -> settings.consistentWindowMs() > 0)
                .isPresent();
    }

    /** Returns a warning for each protection that the mirror has enabled and a plain failover does not apply. On the view's thread. */
    public static List<String> warnings(StateView view, String mirror) {
        List<String> warnings = new ArrayList<>();
        if (ignoresProtection(MirrorSnapshot.definition(view, mirror).config())) {
            warnings.add(
                    "the mirror has " + MirrorSettings.CONSISTENT
                            + "=true, but only `failover --consistent` applies it. A plain failover or stop can tear transactions, and cannot be made consistent afterwards");
        }
        OrderAdvice.of(view, mirror).flatMap(OrderAdvice::ignored).ifPresent(warnings::add);
        return warnings;
    }
}
