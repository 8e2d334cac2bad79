// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;

/** Runs a job for each file N.arguments that appears in the working directory, and writes N.result or N.failure. */
final class JobHost {
    interface Job {
        String run(List<String> arguments) throws Exception;
    }

    static void serve(Job job) throws IOException, InterruptedException {
        WatchService watcher = FileSystems.getDefault().newWatchService();
        Path.of(".").register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
        for (int run = 1; ; run++) {
            Path arguments = Path.of(run + ".arguments");
            while (!Files.exists(arguments)) {
                WatchKey key = watcher.take();
                key.pollEvents();
                key.reset();
            }
            try {
                publish(run + ".result", job.run(Files.readAllLines(arguments)));
            } catch (Exception e) {
                StringWriter trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                publish(run + ".failure", trace.toString());
            }
        }
    }

    private static void publish(String name, String text) throws IOException {
        Files.move(Files.writeString(Path.of(name + ".draft"), text), Path.of(name));
    }
}
