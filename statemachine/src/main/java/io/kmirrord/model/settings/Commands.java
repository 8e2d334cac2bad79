// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The markup of commands in messages. A command is in backticks, or {@link #bare}. It is for the cluster that the message comes from,
 * unless it starts with its own {@code --cluster} or {@code --bootstrap-server}. The surrounding sentence has no effect. Daemons store
 * such messages without knowing the operator's name for their cluster, and older releases print them as they are. Pure.
 */
public final class Commands {
    /** In a template, stands for the {@link #topics} option of the operator's selection. */
    public static final String TOPICS = "{topics}";

    /** A selection for the operator to replace. */
    public static final List<String> SOME_TOPICS = List.of("TOPICS");

    /** Starts a {@link #bare} command. The console removes it. No name that was decoded from UTF-8 has an unpaired surrogate. */
    public static final String BARE = "\037" + Character.MIN_LOW_SURROGATE;

    private static final String PROGRAM = "mirrorctl ";

    /** Also matches the arguments of a bare command, in which a backtick is part of a name. */
    private static final Pattern START = Pattern.compile("(`|" + BARE + ")((?<=`)" + PROGRAM + "(?!--)|(?<!`).*)");

    private static final Pattern PLAIN = Pattern.compile("[\\w.,:=@/-]+");
    private static final int MOST_NAMES = 10;

    private Commands() {}

    /** Returns the steps that discard a mirror topic and replicate it again, as a clause. */
    public static String fromScratch(String mirror, String topic) {
        String selection = mirror + " --topics " + topic;
        return "run `mirrorctl stop " + selection
                + " --accept TORN_TRANSACTIONS`, delete the topic on the destination, and then run `mirrorctl start "
                + selection + "`";
    }

    /** Returns a message from a cluster, with {@code --cluster} in each command that does not name a cluster yet. */
    public static String on(String cluster, String message) {
        return START.matcher(message)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + withCluster(cluster, found.group(2))));
    }

    private static String withCluster(String cluster, String command) {
        return command.startsWith(PROGRAM) && !command.startsWith(PROGRAM + "--")
                ? PROGRAM + "--cluster " + cluster + " " + command.substring(PROGRAM.length())
                : command;
    }

    /** Marks a command that ends its line and is printed without backticks. Only for the console, not for documents or records. */
    public static String bare(String command) {
        return BARE + Printable.line(command);
    }

    /** Returns a text as one word of a POSIX shell. */
    public static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns {@code --topics} with a leading space; nothing for an empty list, which selects all topics. */
    public static String topics(List<String> patterns) {
        return patterns.isEmpty() ? "" : " --topics " + word(String.join(",", patterns));
    }

    /** Returns a selection of no other topics than these. For none or more than ten, it is a placeholder for the operator to replace. */
    public static List<String> only(Collection<String> topics) {
        List<String> names = topics.stream().distinct().sorted().toList();
        return names.isEmpty() || names.size() > MOST_NAMES ? SOME_TOPICS : names;
    }
}
