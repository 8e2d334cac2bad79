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
            "4.1.0",
            "4.3.1",
            "KAFKA-20979: after a clean shutdown followed by a power loss, this release can delete"
                    + " segments that retention would keep. Upgrade to 4.3.2 or later; mirrorctl describe lists"
                    + " mirror partitions that lost records this way");

    /** A vendor's suffix would sort its build before or after the release that it is based on. */
    private static final Pattern WITHOUT_SUFFIX = Pattern.compile("[0-9]+(\\.[0-9]+){1,2}");

    private final String first;
    private final String last;
    private final String text;

    KnownFaults(String first, String last, String text) {
        this.first = first;
        this.last = last;
        this.text = text;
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
                .filter(fault -> version.compareTo(Version.parse(fault.first)) >= 0
                        && version.compareTo(Version.parse(fault.last)) <= 0)
                .map(fault -> fault.text)
                .toList();
    }
}
