// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.lab.site.Cleanup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Prints timestamped progress, and writes all results to a file after each measurement, so that an aborted run keeps them. */
record Journal(Console console, Path file, Results results) {
    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    static Results read(Path file) throws IOException {
        return JSON.readValue(file.toFile(), Results.class);
    }

    synchronized void record(List<Sample> samples) {
        results.samples().addAll(samples);
        write();
    }

    synchronized void fail(String failure) {
        results.failures().add(failure);
        note("FAILED: " + failure);
        write();
    }

    void note(String line) {
        console.note(LocalTime.now(ZoneId.systemDefault())
                        .truncatedTo(ChronoUnit.SECONDS)
                        .format(DateTimeFormatter.ISO_LOCAL_TIME)
                + " " + line);
    }

    /**
     * Runs a measurement. A failure is reported with its reason, and does not end the other measurements.
     *
     * @param cleanup stops the measured processes
     */
    @SuppressWarnings("ReferenceEquality") // An unexplained exception is returned itself.
    void attempt(String what, Cleanup cleanup, Runnable measurement) {
        try {
            measurement.run();
        } catch (RuntimeException e) {
            var explained = cleanup.explain(e);
            if (explained != e) {
                throw explained;
            }
            var failure = (what + ": " + reason(e)).replaceAll("\\s+", " ");
            fail(failure);
        }
        write();
    }

    private static String reason(Throwable failure) {
        var cause = failure.getCause();
        if (failure instanceof CompletionException && cause != null) {
            return reason(cause);
        }
        return failure + (cause == null ? "" : ", caused by " + reason(cause));
    }

    private synchronized void write() {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            JSON.writeValue(file.toFile(), results);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
