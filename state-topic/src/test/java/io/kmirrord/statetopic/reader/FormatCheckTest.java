// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.reader.FormatCheck.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FormatCheckTest {
    private static Verdict judge(String format, int version) {
        return FormatCheck.judge(Optional.of(new RecordValue.Magic(format, version)), false, false, true);
    }

    @Test
    void ownForeignAndNewerFormatsAreDistinguished() {
        assertThat(judge("kmirrord", 1)).isEqualTo(Verdict.OURS);
        assertThat(judge("kmirrord", 2)).isEqualTo(Verdict.NEWER);
        assertThat(judge("native", 1)).isEqualTo(Verdict.FOREIGN);
    }

    @Test
    void withoutTheFormatRecordOnlyANeverWrittenTopicIsAccepted() {
        assertThat(FormatCheck.judge(Optional.empty(), false, true, true)).isEqualTo(Verdict.NEW);
        assertThat(FormatCheck.judge(Optional.empty(), false, true, false)).isEqualTo(Verdict.NOT_SET_UP);
        assertThat(FormatCheck.judge(Optional.empty(), false, false, true)).isEqualTo(Verdict.FOREIGN);
    }

    @Test
    void oneForgedRecordDoesNotMakeATopicForeign() {
        for (RecordValue forged : List.of(new RecordValue.Magic("evil", 1), new RecordValue.Magic("kmirrord", 2))) {
            assertThat(FormatCheck.judge(Optional.of(forged), true, false, false))
                    .isEqualTo(Verdict.OURS);
        }
        assertThat(FormatCheck.judge(Optional.empty(), true, false, false))
                .as("a tombstone")
                .isEqualTo(Verdict.OURS);
    }

    @Test
    void eachRejectionIncludesARemedy() {
        assertThat(FormatCheck.text(Verdict.FOREIGN, "t")).contains("topic t", "Set another state.topic");
        assertThat(FormatCheck.text(Verdict.NEWER, "t")).contains("format newer than version 1", "Use the release");
        assertThat(FormatCheck.text(Verdict.NOT_SET_UP, "t")).contains("mirrorctl create");
    }
}
