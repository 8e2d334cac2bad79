// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CleanupTest {
    /** On Ctrl-C, the command closes beside its shutdown hook, and so does the hook of each nested cleanup. */
    @ParameterizedTest(name = "nested: {0}")
    @ValueSource(booleans = {false, true})
    void aFolderIsRemovedOnlyAfterAnotherThreadHasStoppedItsProcess(boolean nested, @TempDir Path temp)
            throws IOException, InterruptedException {
        Path folder = Files.createDirectory(temp.resolve("cluster"));
        CountDownLatch stopping = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Cleanup command = new Cleanup();
        Cleanup step = nested ? new Cleanup() : command;
        command.folder(folder);
        if (nested) {
            command.process(step);
        }
        step.process(() -> {
            stopping.countDown();
            stopped.await();
        });
        Thread first = new Thread(step::close);
        Thread second = new Thread(command::close);

        first.start();
        stopping.await();
        second.start();
        try {
            Poll.until(Duration.ofMinutes(1), () -> second.getState() == Thread.State.BLOCKED || !second.isAlive());
            assertThat(folder).exists();
        } finally {
            stopped.countDown();
        }
        first.join();
        second.join();

        assertThat(folder).doesNotExist();
    }
}
