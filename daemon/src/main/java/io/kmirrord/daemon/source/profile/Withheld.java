// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingProblem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Removes the values of a profile from messages, which reach the log, the state topic and the health endpoint. A value that
 * is wrong may be a secret on the wrong line, whatever its key. Parsers and the JDK quote values inside their messages, so
 * the redaction has to search the text. Stateless.
 */
final class Withheld {
    private static final String NOT_SHOWN = "not shown, because it may contain a secret";
    private static final String ACCEPTED = "; accepted: ";

    /** Long lists of names that mirrorctl shows anyway, in which the operator must find the wrong one. */
    private static final Set<String> QUOTED = Set.of("topics", "acls.allowed");

    private static final Pattern FILE_NAME = Pattern.compile(".*\\.(pem|crt|key|jks|p12|pfx|json|keytab|txt)");
    private static final Pattern TLS_NAME = Pattern.compile("|(TLS|SSL)[A-Za-z0-9_.]*");

    private Withheld() {}

    /** Returns a problem of a {@link io.kmirrord.model.settings.SettingsReader} without the value that it quotes. */
    static String value(SettingProblem found, Map<String, String> settings) {
        String key = found.key();
        String problem = found.text();
        int accepted = problem.lastIndexOf(ACCEPTED);
        if (found.kind() == SettingProblem.Kind.UNPARSABLE && accepted >= 0 && !QUOTED.contains(key)) {
            return key + ": the value is not valid (" + NOT_SHOWN + ")" + problem.substring(accepted);
        }
        if (found.kind() == SettingProblem.Kind.UNKNOWN_KEY && "".equals(settings.get(key))) {
            return "a line has no value and is not a setting (" + NOT_SHOWN + "); remove it, or write KEY=VALUE";
        }
        return problem;
    }

    /** Returns a problem of the JDK's TLS classes without the words that are not names of protocols or cipher suites. */
    static String tlsNames(String problem, Map<String, String> settings) {
        for (String key : List.of("ssl.enabled.protocols", "ssl.cipher.suites")) {
            for (String name : settings.getOrDefault(key, "").split(",", -1)) {
                if (!TLS_NAME.matcher(name.trim()).matches() && problem.contains(name.trim())) {
                    return key + ": an entry is not valid (" + NOT_SHOWN + ")" + ACCEPTED + "names that start with TLS";
                }
            }
        }
        return problem;
    }

    /** Returns a problem of a file with only the part of its path that exists. Blocks. */
    static String path(String problem, Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || FILE_NAME.matcher(file.toString()).matches()) {
            return problem;
        }
        Path directory = file;
        while (directory.getParent() != null && !Files.isDirectory(directory)) {
            directory = directory.getParent();
        }
        return problem.replace(file.toString(), "a file below " + directory + " (its name is " + NOT_SHOWN + ")");
    }
}
