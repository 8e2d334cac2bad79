// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;

/** Something that an application finds wrong with a topic, under west's name. */
record Damage(String topic, Harm harm, String text) {
    /**
     * Each harm has the codes and reasons that report it to an operator. A finding about lag or an unreachable source does not report it.
     */
    enum Harm {
        /** The topic, or one of its partitions. */
        ABSENT(""),
        /** Keys go to other partitions than before. */
        WIDER(""),
        RECORDS_MISSING("RETAINS_LESS|RECORDS_REMOVED|HISTORY_DELETED|BEGINNING_LOST"),
        /** The configs of the topic let Kafka remove records that are owed. */
        RECORDS_AT_RISK("RETAINS_LESS"),
        /** A former source keeps its brokers' default retention, so this needs no administrator. */
        SHORTER_DEFAULT("RETAINS_LESS|HISTORY_DELETED"),
        /** By a config of the topic. */
        WRITE_REJECTED("BREAKS_CLIENTS"),
        /** A write fails although the topic's configs admit it. */
        CLOSED("");

        private final String reasons;

        Harm(String reasons) {
            this.reasons = reasons;
        }

        private boolean isToldBy(JsonNode finding) {
            String reason = finding.path("reason").asText("");
            if (finding.path("name").asText(reason).equals("SOURCE_PARTITION_MISSING")) {
                return this == WIDER;
            }
            return switch (finding.path("code").asText()) {
                case "TOPIC_MISSING", "PARTITION_FAILED" -> this != CLOSED && !reason.equals("SOURCE_UNREACHABLE");
                case "NOT_SYNCED" -> !reason.isEmpty() && reason.matches(reasons);
                default -> false;
            };
        }
    }

    /** The report is the JSON of a move, or of one mirror in {@code describe}. */
    boolean isNamedIn(JsonNode report) {
        return Operator.elements(report.path("findings")).stream().anyMatch(this::isNamedBy)
                || Operator.elements(report.path("partitions")).stream()
                        .anyMatch(row -> !row.path("arrived").asText("YES").equals("YES") && names(row.path("topic")))
                || (harm != Harm.CLOSED && names(report.path("details").path("left behind")));
    }

    private boolean isNamedBy(JsonNode finding) {
        JsonNode scope = finding.path("scope");
        return finding.path("reason").asText().equals("INHERITED_LESS")
                ? harm == Harm.SHORTER_DEFAULT && scope.toString().contains("\"retention.ms\"")
                : harm.isToldBy(finding) && names(scope);
    }

    private boolean names(JsonNode node) {
        return node.toString().contains(topic);
    }

    @Override
    public String toString() {
        return topic + " " + text;
    }
}
