// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import io.kmirrord.daemon.node.writable.Activity;
import io.kmirrord.daemon.node.writable.MirrorSelector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Contents of the pages. Each supplier is called on a thread of the server for each request, several at a time, and must return within a
 * few seconds.
 *
 * @param metrics the exposition, see {@code DaemonMetrics.scrape}
 * @param liveness reasons to restart the process, empty if there are none
 * @param readiness reasons why the daemon cannot mirror now, empty if there are none
 * @param notes additional information for operators, empty if there is none
 * @param activity does not block
 */
public record MonitoringPages(
        Supplier<String> metrics,
        Supplier<List<String>> liveness,
        Supplier<List<String>> readiness,
        Supplier<List<String>> notes,
        Function<MirrorSelector, CompletableFuture<Activity>> activity) {

    /** Pages by path. */
    Page page(String path) {
        if (path.startsWith(ActivePage.PREFIX)) {
            return ActivePage.of(activity.apply(MirrorSelector.named(path.substring(ActivePage.PREFIX.length()))));
        }
        if (path.startsWith(ActivePage.TOPIC_PREFIX)) {
            String topic = path.substring(ActivePage.TOPIC_PREFIX.length());
            return ActivePage.of(activity.apply(MirrorSelector.ofTopic(topic)));
        }
        return switch (path) {
            case "/metrics" -> Page.metrics(metrics.get());
            case "/healthz" -> Page.verdict(liveness.get(), notes.get());
            case "/readyz" -> Page.verdict(readiness.get(), notes.get());
            default ->
                Page.error(
                        404,
                        path
                                + " was not found; available paths: /metrics, /healthz, /readyz, /active/MIRROR and /active-topic/TOPIC");
        };
    }
}
