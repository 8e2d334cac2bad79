// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.Health;
import java.util.List;

/**
 * One cause as a {@link Screen} lists it. Immutable.
 *
 * @param severity orders the causes of one consequence, the highest first
 * @param text a clause with the figures of these items
 * @param meaning the same without figures, under which equal causes of many items are summarized
 * @param codes of all findings that describe the cause, the main one first
 * @param advice lines for the operator of a standby. They can discard the writes of an active cluster
 */
public record CauseRow(
        Consequence consequence,
        Health severity,
        Items items,
        String text,
        String meaning,
        List<String> codes,
        List<String> advice) {
    /**
     * The affected items.
     *
     * @param kind a noun, such as topic or group
     * @param topic to which they belong; empty if there is none, or it is unknown
     * @param count can exceed the number of names, because the daemons store only a sample; 0 for the whole mirror
     */
    public record Items(String kind, String topic, List<String> names, int count) {
        static final String TOPIC = "topic";
        static final String PARTITION = "partition";
        static final Items MIRROR = new Items("mirror", "", List.of(), 0);

        public static Items partitions(String topic, List<String> names) {
            return new Items(names.equals(List.of(topic)) ? TOPIC : PARTITION, topic, names, names.size());
        }

        public boolean includes(String otherTopic, String partition) {
            return topic.equals(otherTopic) && (kind.equals(TOPIC) || names.contains(partition));
        }
    }

    public CauseRow with(List<String> otherCodes, List<String> otherAdvice) {
        return new CauseRow(consequence, severity, items, text, meaning, otherCodes, otherAdvice);
    }
}
