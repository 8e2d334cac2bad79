// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.RpoReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Summarizes the limits of a source for its {@link RpoReport}. Pure. */
final class EnforcedLimits {
    /** Longer than the restart of a daemon. */
    private static final long UNCONFIRMED_MS = 30_000;

    private record Group(String mirror, String destination, long maxMs, long releaseAfterMs) {}

    private EnforcedLimits() {}

    static List<RpoReport.Enforced> of(List<Response.LimitedTopic> topics) {
        Map<Group, List<Response.LimitedTopic>> groups = new LinkedHashMap<>();
        topics.stream()
                .sorted(Comparator.comparing(Response.LimitedTopic::name))
                .forEach(topic -> {
                    Limit limit = Limit.stored(topic.limit());
                    if (limit.isEnforced()) {
                        groups.computeIfAbsent(
                                        new Group(
                                                mirror(limit),
                                                limit.destination(),
                                                limit.maxMs(),
                                                limit.terms().releaseAfterMs()),
                                        key -> new ArrayList<>())
                                .add(topic);
                    }
                });
        List<RpoReport.Enforced> enforced = new ArrayList<>();
        groups.forEach((group, all) -> {
            List<Response.LimitedTopic> named = all.stream()
                    .limit(Math.max(1, (long) all.size() * Limit.MAX_TOPICS / topics.size()))
                    .toList();
            enforced.add(new RpoReport.Enforced(
                    group.mirror(),
                    group.destination(),
                    group.maxMs(),
                    group.releaseAfterMs(),
                    all.size(),
                    named.stream().map(Response.LimitedTopic::name).toList(),
                    named.stream()
                            .filter(topic -> topic.exposure().ageMs() >= UNCONFIRMED_MS)
                            .map(Response.LimitedTopic::name)
                            .toList()));
        });
        return enforced;
    }

    /** Readers would reject the whole report for one invalid name. */
    static String mirror(Limit limit) {
        return Names.isMirror(limit.mirror()) ? limit.mirror() : Limit.UNREADABLE.mirror();
    }
}
