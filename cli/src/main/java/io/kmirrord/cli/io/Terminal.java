// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.io;

import io.kmirrord.statemachine.settings.Printable;
import java.io.Console;
import java.util.Objects;
import java.util.Optional;

/** The operator at the keyboard, if there is one. */
@FunctionalInterface
public interface Terminal {
    /** Prompts, and returns what was typed: an empty string at end of input. Empty only without a terminal, as in a script. */
    Optional<String> ask(String question);

    /** Returns whether both the input and the output of this process are a terminal. */
    static boolean isThere() {
        return console().isPresent();
    }

    /** Returns the terminal of this process. */
    static Terminal ofThisProcess() {
        return question -> console()
                // Ctrl-D declines the prompt. It must not look like a script, which proceeds.
                .map(console -> Objects.requireNonNullElse(console.readLine("%s", Printable.lines(question)), ""));
    }

    private static Optional<Console> console() {
        // From Java 22 on, a console exists even without a terminal, unless this provider is selected.
        System.setProperty("jdk.console", "java.base");
        return Optional.ofNullable(System.console()).filter(Terminal::isInteractive);
    }

    /** The property above has no effect if the JVM has already created its console, so Java 22 and later are queried directly. */
    private static boolean isInteractive(Console console) {
        if (Runtime.version().feature() < 22) {
            return true;
        }
        try {
            return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot call Console.isTerminal on Java " + Runtime.version(), e);
        }
    }
}
