// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Damages texts such as JSON, settings and arguments: words, numbers and signs are replaced by ones that readers get wrong, so that most
 * results keep their general syntax. The same random source gives the same output. Pure.
 */
public final class TextMutations {
    private static final int MOST = 3;
    private static final int LONG = 3_000;
    private static final int VERY_LONG = 70_000;
    private static final Pattern PART =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[A-Za-z0-9_.*-]+|[^A-Za-z0-9_.*\\s-]");

    private static final List<String> HOSTILE = List.of(
            "",
            "null",
            "true",
            "-1",
            "0",
            "65536",
            "2147483647",
            "2147483648",
            "9223372036854775807",
            "-9223372036854775808",
            "1e999999999",
            "0.5",
            "NaN",
            "\"\"",
            "\"..\"",
            "\"../../pwned\"",
            "\"a;b\"",
            "\"\\n2026-01-01 ERROR forged\\u001b[2J\"",
            "\"\\ud800\"",
            "..",
            "../../pwned",
            "a;b",
            "\n2026-01-01 ERROR forged\u001b[2J",
            "\u202e",
            "\ud800",
            "{}",
            "[]",
            "[null]",
            "{\"a\":null}",
            ",",
            ":",
            "=",
            "*",
            "(",
            "%s%n",
            "((a*)*)*b",
            "a{1000}{1000}",
            "[".repeat(LONG),
            "\"" + "x".repeat(LONG) + "\"",
            "x".repeat(VERY_LONG));

    private TextMutations() {}

    /** Returns the text with one to three faults. */
    public static String of(String valid, RandomGenerator random) {
        String result = valid;
        int faults = random.nextInt(1, MOST + 1);
        for (int fault = 0; fault < faults; fault++) {
            result = one(result, random);
        }
        return result;
    }

    /** As {@link #of}, in UTF-8; every fourth is damaged in its bytes instead. */
    public static byte[] utf8(String valid, RandomGenerator random) {
        return random.nextInt(4) == 0
                ? Mutations.of(valid.getBytes(StandardCharsets.UTF_8), random)
                : of(valid, random).getBytes(StandardCharsets.UTF_8);
    }

    private static String one(String text, RandomGenerator random) {
        List<MatchResult> parts = PART.matcher(text).results().toList();
        String hostile = HOSTILE.get(random.nextInt(HOSTILE.size()));
        if (parts.isEmpty()) {
            return hostile;
        }
        MatchResult part = parts.get(random.nextInt(parts.size()));
        MatchResult other = parts.get(random.nextInt(parts.size()));
        String instead = random.nextInt(4) == 0 ? other.group() : hostile;
        return text.substring(0, part.start()) + instead + text.substring(part.end());
    }
}
