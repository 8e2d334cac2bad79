// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Golden files and sections of guides that must match the generated text exactly; {@code -Dgolden.update=true} rewrites them. */
public final class Golden {
    private static final Path DIR = Path.of("src", "test", "resources", "golden");

    private Golden() {}

    public static void check(String name, String actual) throws IOException {
        var file = DIR.resolve(name);
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(DIR);
            Files.writeString(file, actual);
        }
        assertEquals(Files.readString(file), actual, name);
    }

    /** Compares the part of a guide between two markers with the text that it is generated from, or rewrites it. */
    public static void checkPart(Path guide, String begin, String end, String actual) throws IOException {
        var text = Files.readString(guide);
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf(end, from);
        assertTrue(text.contains(begin) && to >= from, () -> guide + " lacks " + begin + " or " + end);
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(guide, text.substring(0, from) + actual + text.substring(to));
        } else {
            assertEquals(
                    actual, text.substring(from, to), guide + ": run with -Dgolden.update=true after a wanted change");
        }
    }
}
