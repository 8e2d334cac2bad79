// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code mirrorctl} command in the output of another one. Immutable.
 *
 * @param line without the program
 * @param before the text of its clause before it
 * @param after the text of its clause up to the next command
 */
record PrintedCommand(String line, String before, String after) {
    /** In backticks, or without them from the start of a line or a label to the line's end. */
    private static final Pattern COMMAND =
            Pattern.compile("(?m)`mirrorctl ([^`\\n]*)`|(?:^ *|(?<=: ))mirrorctl ([^`\\n]*)$");

    private static final Pattern CLAUSE_END = Pattern.compile("[.;] |\\n");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\\\.|[^\\s'])+");
    private static final Pattern QUOTING = Pattern.compile("'([^']*)'|\\\\(.)");

    /** The ellipsis is an earlier command of the clause. */
    private static final Pattern EARLIER_STEP =
            Pattern.compile("(?i)\\b(if|when|once|after|unless|while|then|otherwise|until)\\b|….*, and run $");

    private static final Pattern LATER_CONDITION = Pattern.compile("\\b(if|when|once|after|unless)\\b");

    /** This only asks what the operator wants, so the command must work already. */
    private static final Pattern INTENT = Pattern.compile("when the drill is over");

    /** Returns the commands in all texts of a result, also in the strings of a JSON document. */
    static List<PrintedCommand> in(Console result) {
        Stream<String> out = result.out().startsWith("{") ? texts(Operator.json(result)) : Stream.of(result.out());
        return Stream.concat(Stream.of(result.err()), out)
                .flatMap(text -> in(text).stream())
                .distinct()
                .toList();
    }

    private static Stream<String> texts(JsonNode node) {
        return node.isTextual()
                ? Stream.of(node.asText())
                : Operator.elements(node).stream().flatMap(PrintedCommand::texts);
    }

    private static List<PrintedCommand> in(String text) {
        List<MatchResult> found = COMMAND.matcher(text).results().toList();
        StringBuilder prose = new StringBuilder(text);
        found.forEach(one -> prose.replace(one.start(), one.end(), "`".repeat(one.end() - one.start())));
        List<PrintedCommand> commands = new ArrayList<>();
        for (MatchResult one : found) {
            String[] before = CLAUSE_END.split(prose.substring(0, one.start()), -1);
            commands.add(new PrintedCommand(
                    one.group(1) == null ? one.group(2) : one.group(1),
                    before[before.length - 1].replaceAll("`+", "…"),
                    CLAUSE_END.split(prose.substring(one.end()), -1)[0].split("`", -1)[0]));
        }
        return commands;
    }

    /** Returns the arguments as a POSIX shell passes them. */
    List<String> words() {
        return WORD.matcher(line)
                .results()
                .map(word -> QUOTING.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }

    /** Returns whether the text says what must happen or be true first. */
    boolean hasPrecondition() {
        return EARLIER_STEP.matcher(INTENT.matcher(before).replaceAll("")).find()
                || LATER_CONDITION.matcher(after).find();
    }

    /** Returns whether the text only refers to a command by its name, as in "correct it with `mirrorctl config`". */
    boolean isReference() {
        return line.matches("((plan|salvage|state|rpo) )?[a-z-]+") && !before.matches("(?i).*\\brun ");
    }

    @Override
    public String toString() {
        return before + "`mirrorctl " + line + "`" + after;
    }
}
