// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import static io.kmirrord.daemon.threads.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.threads.TaskThread.Task;
import io.kmirrord.protocol.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks of a lease: their order, their repetition, and their end. */
final class TaskThreadTest {
    private static final Backoff SOON = new Backoff(Duration.ofMillis(1), Duration.ofMillis(5));

    private final TaskThread thread = new TaskThread("kmirrord-task-test", "mirror m");
    private final BlockingQueue<String> ran = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        thread.close();
    }

    private static Task task(boolean isRequest, Supplier<@Nullable Duration> work) {
        return new Task("test", isRequest, SOON, work);
    }

    private Task once(boolean isRequest, String name) {
        return task(isRequest, () -> {
            ran.add(name);
            return null;
        });
    }

    private List<String> next(int count) throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(String.valueOf(ran.poll(10, TimeUnit.SECONDS)));
        }
        return names;
    }

    @Test
    void requestsRunBeforeTasksThatHaveBeenDueLonger() throws InterruptedException {
        CompletableFuture<String> answer = new CompletableFuture<>();
        thread.soon(task(false, () -> {
            ran.add(await(() -> answer));
            return null;
        }));
        thread.soon(once(false, "first"));
        thread.soon(once(false, "second"));
        thread.soon(once(true, "request"));
        answer.complete("answer");
        assertThat(next(4)).endsWith("first", "second").contains("request", "answer");
    }

    @Test
    void aTaskThatFailsRunsAgain() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        thread.soon(task(false, () -> {
            int attempt = attempts.incrementAndGet();
            ran.add("attempt " + attempt);
            if (attempt == 1) {
                throw new IllegalStateException("on purpose");
            }
            if (attempt == 2) {
                await(() -> CompletableFuture.failedFuture(new IllegalStateException("no answer")));
            }
            return null;
        }));
        assertThat(next(3)).containsExactly("attempt 1", "attempt 2", "attempt 3");
        thread.soon(once(false, "another"));
        assertThat(next(1)).containsExactly("another");
    }

    @Test
    void aTaskThatIsRequestedWhileRunningRunsOnceMore() throws InterruptedException {
        CompletableFuture<Task> self = new CompletableFuture<>();
        AtomicInteger runs = new AtomicInteger();
        Task task = task(false, () -> {
            if (runs.incrementAndGet() == 1) {
                thread.soon(self.join());
                thread.soon(self.join());
            }
            ran.add("run " + runs);
            return Duration.ofHours(1);
        });
        self.complete(task);
        thread.soon(task);
        assertThat(next(2)).containsExactly("run 1", "run 2");
        thread.after(Duration.ofMillis(1), once(false, "another"));
        assertThat(next(1)).containsExactly("another");
    }

    @Test
    void nothingIsCalledAfterTheLeaseEnds() throws InterruptedException {
        thread.soon(task(false, () -> {
            ran.add("waits");
            try {
                await(CompletableFuture::new);
            } catch (LeaseEnded e) {
                ran.add("ended");
            }
            await(() -> {
                ran.add("called");
                return CompletableFuture.completedFuture("answer");
            });
            ran.add("went on");
            return null;
        }));
        assertThat(next(1)).containsExactly("waits");
        thread.close();
        assertThat(next(1)).containsExactly("ended");
        thread.soon(once(false, "another"));
        assertThat(ran.poll(200, TimeUnit.MILLISECONDS)).isNull();
    }
}
