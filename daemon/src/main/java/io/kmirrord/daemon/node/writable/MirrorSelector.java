// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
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
                .or(() -> withoutPrefix(view, topic))
                .map(DesiredTopic::mirror);
    }

    /**
     * A mirror pair with a prefix is selected by the prefixed name. The unprefixed name may belong to another application's topic on the
     * other cluster.
     */
    private static Optional<DesiredTopic> withoutPrefix(StateView view, String topic) {
        return view.mirrors().stream()
                .flatMap(mirror -> view
                        .mirror(mirror)
                        .map(definition -> TopicNames.of(definition.config()))
                        .filter(names -> !names.sourcePrefix().isEmpty())
                        .flatMap(names -> names.local(topic))
                        .stream()
                        .flatMap(local -> view.desiredByMirrors(local).stream())
                        .filter(one -> one.mirror().equals(mirror)))
                .max(Comparator.comparingLong(DesiredTopic::generation));
    }
}
