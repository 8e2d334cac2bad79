// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Partitions of a mirror that are not in their desired state for the same reason. Immutable.
 *
 * @param reason the code of a failure, or a sentence
 * @param partitions such as orders-3, in order
 * @param detail of the first of them; empty if the reason is sufficient
 * @param whatToDo empty if the problem resolves automatically
 */
record Problem(String reason, List<String> partitions, String detail, String whatToDo) {
    /** Returns the problems of a mirror, in the order in which they first occur in its topics. */
    static List<Problem> of(List<TopicReport> topics) {
        Map<String, Problem> problems = new LinkedHashMap<>();
        for (var topic : topics) {
            for (var row : topic.partitions()) {
                if (!row.isAsDesired(topic.desired())) {
                    add(problems, of(topic, row));
                }
            }
            if (topic.partitions().isEmpty() && !topic.desired().equals("STOPPED")) {
                add(problems, new Problem(topic.reason(), List.of(topic.topic()), "", ""));
            }
        }
        return List.copyOf(problems.values());
    }

    private static void add(Map<String, Problem> problems, Problem one) {
        problems.merge(one.reason, one, (first, next) -> {
            var all = new ArrayList<>(first.partitions);
            all.addAll(next.partitions);
            return new Problem(first.reason, all, first.detail, first.whatToDo);
        });
    }

    private static Problem of(TopicReport topic, PartitionReport row) {
        var name = List.of(topic.topic() + "-" + row.partition());
        var failure = row.failure();
        if (failure != null) {
            return new Problem(failure.code(), name, failure.detail() + "; " + failure.retry(), failure.whatToDo());
        }
        return row.reason().isEmpty()
                ? new Problem("state " + row.state() + ", desired " + topic.desired(), name, "", "")
                : new Problem(row.reason(), name, "", "");
    }
}
