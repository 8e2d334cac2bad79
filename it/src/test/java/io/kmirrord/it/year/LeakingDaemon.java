// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import io.kmirrord.daemon.Main;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The shipped daemon, which leaks some of each resource once the file {@link #TRIGGER} is in its working directory, and then deletes it. */
public final class LeakingDaemon {
    static final String TRIGGER = "leak";
    static final String DATA_DIR = "data";
    private static final int LEAKS = 64;
    private static final List<Object> LEAKED = new ArrayList<>();

    private LeakingDaemon() {}

    public static void main(String[] arguments) throws Exception {
        start(() -> {
            if (Poll.until(Duration.ofDays(365), Duration.ofSeconds(1), () -> Files.exists(Path.of(TRIGGER)))) {
                leak();
            }
        });
        Main.main(arguments);
    }

    private static void leak() {
        try {
            for (int i = 0; i < LEAKS; i++) {
                LEAKED.add(new byte[192 << 10]);
                LEAKED.add(ByteBuffer.allocateDirect(1 << 20));
                Stream.generate(LeakingDaemon::new).limit(50).forEach(LEAKED::add);
                LEAKED.add(Files.newInputStream(Files.write(Path.of(DATA_DIR, "leak-" + i), new byte[1 << 10])));
                start(new CompletableFuture<Void>()::join);
            }
            Files.delete(Path.of(TRIGGER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "leak");
        thread.setDaemon(true);
        thread.start();
    }
}
