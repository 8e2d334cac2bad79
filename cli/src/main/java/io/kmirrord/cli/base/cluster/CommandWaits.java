// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for responses. Stateless. */
final class CommandWaits {
    private CommandWaits() {}

    /**
     * Waits for a future that should complete without help; the limit guards against one that does not.
     *
     * @throws CliException for failures that have an error code
     */
    static <T> T await(Future<T> future, Duration limit, String what) {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw ClientErrors.of(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw CliError.OUT_OF_TIME.with(what + " took more than " + limit.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ClientErrors.of(what, e);
        }
    }
}
