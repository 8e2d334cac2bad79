// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import io.kmirrord.daemon.node.writable.Activity;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code /active/MIRROR} and {@code /active-topic/TOPIC}. Load balancers read its headers, which are absent while
 * the role is unknown.
 */
final class ActivePage {
    static final String PREFIX = "/active/";

    static final String TOPIC_PREFIX = "/active-topic/";

    /** Short, because these requests share their threads with the liveness probe. */
    private static final long TIMEOUT_MS = 1_000;

    private ActivePage() {}

    static Page of(CompletableFuture<Activity> requested) {
        try {
            return of(requested.get(TIMEOUT_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            return unknown(Objects.requireNonNullElse(e.getCause(), e).getMessage());
        } catch (TimeoutException e) {
            return unknown("the bridge or the state topic did not respond within " + TIMEOUT_MS + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unknown("the daemon is stopping");
        }
    }

    private static Page of(Activity activity) {
        String role = activity.role().name().toLowerCase(Locale.ROOT);
        Map<String, String> headers = new TreeMap<>(Map.of("Kmirrord-Role", role));
        activity.sinceMs().ifPresent(ms -> headers.put("Kmirrord-Active-Since", Long.toString(ms)));
        int status = switch (activity.role()) {
            case ACTIVE -> 200;
            case NONE -> 404;
            case OPENING, CLOSED, STANDBY, MIXED -> 503;
        };
        return new Page(status, "text/plain; charset=utf-8", role + "\n", headers);
    }

    private static Page unknown(@Nullable String cause) {
        return Page.error(503, "unknown: " + cause);
    }
}
