// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kind of failover under test. */
enum Mode {
    /** With the consent to torn transactions. */
    PLAIN,
    /** Without any setting or option. */
    DEFAULT,
    /** With {@code consistent.failover=true} and {@code --consistent}. */
    CONSISTENT;

    /** The exit code of a command that found no recovery point and changed nothing. */
    static final int REFUSED = 3;

    /** Returns {@link #PLAIN} with {@code -Dconsistent.plain=true}, which shows what the same rounds do without a recovery point. */
    static Mode selected() {
        return Boolean.getBoolean("consistent.plain") ? PLAIN : CONSISTENT;
    }

    /** Returns the mode of a round. Those with an even seed use the defaults. */
    static Mode selected(Scenario scenario) {
        return selected() == CONSISTENT && scenario.seed() % 2 == 0 ? DEFAULT : selected();
    }

    Response plan(MirrorFixture fixture) {
        return run(fixture, "plan", "failover", fixture.mirror());
    }

    /** Returns whether a plan succeeds now. After 10 s without a response, which a cold coordinator can need, it asks for a retry. */
    boolean hasRecoveryPoint(MirrorFixture fixture) {
        List<String> arguments = arguments("plan", "failover", fixture.mirror());
        Console console = Console.at(fixture.destination(), arguments.toArray(String[]::new));
        if (this == DEFAULT) {
            return console.out().contains("\"extraLossMs\"") && !console.out().contains("\"left\" : [");
        }
        return !console.err().contains("KM5005")
                && !response(arguments, console, Duration.ZERO).refused();
    }

    /** Fails over all topics, and accepts an old recovery point with the command that the rejection prints. */
    Response failover(MirrorFixture fixture) {
        List<String> command =
                List.of("failover", fixture.mirror(), "--yes", "--timeout", Await.TIMEOUT.toSeconds() + "s");
        Response first = run(fixture, command.toArray(String[]::new));
        return first.advice()
                .filter(advice -> !advice.contains("--exclude"))
                .map(advice -> run(
                        fixture,
                        Stream.concat(
                                        command.stream(),
                                        advice.stream().dropWhile(word -> !word.equals("--confirm-loss")))
                                .toArray(String[]::new)))
                .map(second -> new Response(second.console(), second.elapsed(), second.extraLossMs(), true))
                .orElse(first);
    }

    private List<String> arguments(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("-o", "json"));
        if (this == CONSISTENT) {
            arguments.add("--consistent");
        } else if (this == PLAIN && command[0].equals("failover")) {
            arguments.addAll(List.of("--accept", "TORN_TRANSACTIONS"));
        }
        return arguments;
    }

    private Response run(MirrorFixture fixture, String... command) {
        List<String> arguments = arguments(command);
        long start = System.nanoTime();
        Console console = Console.at(fixture.destination(), arguments.toArray(String[]::new));
        return response(arguments, console, Duration.ofNanos(System.nanoTime() - start));
    }

    private Response response(List<String> arguments, Console console, Duration elapsed) {
        assertThat(console.exitCode())
                .as("exit code of %s%n%s%n%s", arguments, console.out(), console.err())
                .isIn(
                        switch (this) {
                            case PLAIN -> List.of(0);
                            case DEFAULT -> List.of(0, ExitCode.PARTIAL);
                            case CONSISTENT -> List.of(0, REFUSED);
                        });
        if (this == PLAIN || console.exitCode() != 0) {
            return new Response(console, elapsed, OptionalLong.empty(), false);
        }
        try {
            JsonNode loss = console.json().path("recoveryPoint").path("extraLossMs");
            assertThat(loss.isNumber())
                    .as("recoveryPoint.extraLossMs in %s", console.out())
                    .isTrue();
            if (arguments.contains("--confirm-loss")) {
                System.out.println("CONFIRMED " + arguments + " truncated "
                        + console.json().at("/recoveryPoint/truncatedOffsets"));
            }
            return new Response(console, elapsed, OptionalLong.of(loss.asLong()), false);
        } catch (IOException e) {
            throw new UncheckedIOException(arguments + " printed no JSON: " + console.out(), e);
        }
    }

    /**
     * The result of a command that succeeded or was rejected.
     *
     * @param confirmed whether it needed {@code --confirm-loss}
     */
    record Response(Console console, Duration elapsed, OptionalLong extraLossMs, boolean confirmed) {
        private static final Pattern ADVICE =
                Pattern.compile("run `mirrorctl (failover \\S+ --(consistent|yes [^`]*--confirm-loss) [^`]+)`");

        /** Returns the arguments of the consistent failover that a rejection recommends. */
        Optional<List<String>> advice() {
            return ADVICE.matcher(message())
                    .results()
                    .findFirst()
                    .filter(any -> refused())
                    .map(found -> List.of(found.group(1).split(" ")));
        }

        boolean refused() {
            return console.exitCode() != 0;
        }

        /** Returns everything that the command printed, on one line. */
        String message() {
            return (console.err() + " " + console.out()).strip().replaceAll("\\s+", " ");
        }
    }
}
