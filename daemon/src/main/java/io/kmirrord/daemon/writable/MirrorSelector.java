// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.writable;

import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import java.util.Comparator;
import java.util.Optional;

/** Identifies the mirror that a load balancer follows. */
@FunctionalInterface
public interface MirrorSelector {
    /** Returns the mirror's name on the view's cluster, on the view's thread. */
    Optional<String> in(StateView view);

    /** Selects a mirror by its own name, which differs from that of its reverse mirror. */
    static MirrorSelector named(String mirror) {
        return view -> Optional.of(mirror);
    }

    /** Selects the mirror that started a topic last. On the other cluster, the same topic selects the reverse mirror. */
    static MirrorSelector ofTopic(String topic) {
        return view -> view.desiredByMirrors(topic).stream()
                .max(Comparator.comparingLong(DesiredTopic::generation))
                .map(DesiredTopic::mirror);
    }
}
