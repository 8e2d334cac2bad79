// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.settings.Plural;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of a run for one salvage, as stored under the salvage's id in the details of the history. Immutable.
 *
 * @param records that this run delivered
 * @param complete whether nothing replayable is left; never true in an entry of 0.7.0 or earlier, whose run may have skipped records
 * @param withheld records that the run left out although the active cluster may lack them: those of torn or unfinished transactions,
 *     and those of a whole log before the first replayed offset
 * @param within the id of the salvage, on either cluster, whose replay delivered these records; empty if it was this one
 * @param content present if other salvages may leave these records out
 */
record ReplayEntry(long records, boolean complete, long withheld, String within, Optional<SalvageContent> content) {
    private static final Pattern TEXT = Pattern.compile(
            "([0-9]{1,18}) records?(?<complete>; complete)?(?:; (?<withheld>[0-9]{1,18}) withheld)?(?:; within (?<within>[^ ;]+))?"
                    + "(?:; content (?<topic>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/(?<partition>[0-9]{1,9})"
                    + " (?<from>[0-9]{1,18})[.][.](?<end>[0-9]{1,18}) (?<bytes>[0-9]{1,18})/(?<crc>[0-9a-f]{1,8})"
                    + " from (?<lost>[0-9]{1,18}))?(?:; .*)?");

    static ReplayEntry within(String id) {
        return new ReplayEntry(0, true, 0, id, Optional.empty());
    }

    /** Returns empty for any other detail. */
    static Optional<ReplayEntry> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ReplayEntry(
                Long.parseLong(parts.group(1)),
                parts.group("complete") != null,
                parts.group("withheld") == null ? 0 : Long.parseLong(parts.group("withheld")),
                Optional.ofNullable(parts.group("within")).orElse(""),
                Optional.ofNullable(parts.group("topic"))
                        .map(topic -> new SalvageContent(
                                UUID.fromString(topic),
                                Integer.parseInt(parts.group("partition")),
                                Long.parseLong(parts.group("from")),
                                Long.parseLong(parts.group("end")),
                                Long.parseLong(parts.group("bytes")),
                                Long.parseLong(parts.group("crc"), 16),
                                Long.parseLong(parts.group("lost"))))));
    }

    String text() {
        return Plural.of(records, "record")
                + (complete ? "; complete" : "")
                + (withheld == 0 ? "" : "; " + withheld + " withheld")
                + (within.isEmpty() ? "" : "; within " + within)
                + content.map(one -> "; content " + one.topicId() + "/" + one.partition() + " " + one.fromOffset()
                                + ".." + one.endOffset() + " " + one.bytes() + "/" + Long.toHexString(one.crc32c())
                                + " from " + one.lostFrom())
                        .orElse("");
    }
}
