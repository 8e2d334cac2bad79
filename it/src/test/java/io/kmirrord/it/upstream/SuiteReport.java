// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * The results of one JVM of Kafka's tests, which passes them on in a file.
 *
 * @param passed JUnit's unique ids
 * @param failed the exception of each test or class that failed, by unique id
 * @param hookFailures the exceptions that hooks threw, which the agent hides from the broker
 */
record SuiteReport(Set<String> passed, Map<String, String> failed, Set<String> calledHooks, Set<String> hookFailures) {
    private enum Event {
        PASSED,
        FAILED,
        HOOK_CALLED,
        HOOK_FAILED
    }

    static SuiteReport read(Path file) throws IOException {
        SuiteReport report = new SuiteReport(new TreeSet<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        for (String line : Files.readAllLines(file)) {
            String[] columns = line.split("\t", 3);
            switch (Event.valueOf(columns[0])) {
                case PASSED -> report.passed.add(columns[1]);
                case FAILED -> report.failed.put(columns[1], columns[2]);
                case HOOK_CALLED -> report.calledHooks.add(columns[1]);
                case HOOK_FAILED -> report.hookFailures.add(columns[1] + ": " + columns[2]);
            }
        }
        return report;
    }

    /** Returns whether any test of {@code CLASS[#METHOD]} has passed. */
    boolean hasPassed(String name) {
        return passed.stream().anyMatch(id -> Stream.of(name.split("#", 2)).allMatch(id::contains));
    }

    /** Writes a line for each event. Thread-safe. */
    record Writer(PrintStream out) implements TestExecutionListener {
        @Override
        public void executionStarted(TestIdentifier id) {
            System.out.println(Instant.now() + " " + id.getUniqueId());
        }

        @Override
        public void executionFinished(TestIdentifier id, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                Throwable failure = result.getThrowable().orElseThrow();
                failure.printStackTrace(System.out);
                write(Event.FAILED, id.getUniqueId(), failure.toString());
            } else if (id.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
                write(Event.PASSED, id.getUniqueId(), "");
            }
        }

        void hookCalled(String hook) {
            write(Event.HOOK_CALLED, hook, "");
        }

        void hookFailed(String hook, Throwable failure) {
            failure.printStackTrace(System.out);
            write(Event.HOOK_FAILED, hook, failure.toString());
        }

        private void write(Event event, String subject, String detail) {
            out.println(event + "\t" + subject + "\t" + detail.replaceAll("\\s+", " "));
        }
    }
}
