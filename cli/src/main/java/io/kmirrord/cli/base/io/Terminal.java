// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.model.settings.Printable;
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
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }
}
