// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.LinkReport;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Known bugs in Kafka releases that lose records, for operators who choose a release. */
enum KnownFaults {
    EMPTY_TIME_INDEX(
            "KAFKA-20979: after a clean shutdown followed by a power loss, this release can delete"
                    + " segments that retention would keep. Upgrade to 4.3.2 or later; mirrorctl describe lists"
                    + " mirror partitions that lost records this way",
            "4.3.2"),
    REMOTE_SIZE_RETENTION(
            "KAFKA-20732: after a leader election, this release can count a tiered partition's size twice, and delete"
                    + " records that retention.bytes would keep. If you use both, upgrade to 4.3.2 or later",
            "4.1.3",
            "4.2.3",
            "4.3.2"),
    RECOVERY_IO_ERROR(
            "KAFKA-21629: after an unclean shutdown, this release can truncate a valid log if a write fails during its"
                    + " recovery. Free a full disk before you restart a broker; the fix is in the patch releases after"
                    + " 4.2.2, 4.3.2 and 4.4.0",
            "4.2.3",
            "4.3.3",
            "4.4.1");

    /** A vendor's suffix would sort its build before or after the release that it is based on. */
    private static final Pattern WITHOUT_SUFFIX = Pattern.compile("([0-9]+\\.[0-9]+)(\\.[0-9]+)?");

    private static final Version OLDEST_SUPPORTED = Version.parse("4.1.0");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> fixes;

    /** @param fixes the first fixed release of each minor version that has one, in order; later minor versions have the fix */
    KnownFaults(String text, String... fixes) {
        this.text = text;
        this.fixes = List.of(fixes);
    }

    private boolean affects(Version release, String minor) {
        String fix = fixes.stream()
                .filter(one -> one.startsWith(minor + "."))
                .findFirst()
                .orElse(fixes.get(fixes.size() - 1));
        return release.compareTo(OLDEST_SUPPORTED) >= 0 && release.compareTo(Version.parse(fix)) < 0;
    }

    /**
     * Returns the known bugs of a broker. A vendor's own version number does not reveal its fixes, so the first release of its Kafka minor
     * version is assumed.
     */
    static List<String> of(LinkReport broker) {
        return broker.override()
                .map(adapter -> of(adapter.line() + ".0").stream()
                        .map(fault -> "unless the vendor has fixed it, " + fault)
                        .toList())
                .orElseGet(() -> of(broker.brokerVersion()));
    }

    /**
     * Returns the known bugs of a release, in one or two sentences each.
     *
     * @param release such as {@code 4.3.1}; a string that is not a version has no known bugs
     */
    static List<String> of(String release) {
        Matcher numbers = WITHOUT_SUFFIX.matcher(release);
        if (!numbers.lookingAt()) {
            return List.of();
        }
        Version version = Version.parse(numbers.group());
        return Stream.of(values())
                .filter(fault -> fault.affects(version, numbers.group(1)))
                .map(fault -> fault.text)
                .toList();
    }
}
