// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.PartitionProgress.Confirmation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the reports of one progress record from a stream of tokens, because a command reads tens of thousands of them in a new JVM, and
 * data binding cannot skip the unwanted ones. Not thread-safe.
 */
final class ReportParser {
    private final JsonParser json;

    /** Neighbouring reports share these, which saves memory. */
    private String lastMirror = "";

    private String lastTopic = "";

    /** @param json at the start of the array of reports */
    ReportParser(JsonParser json) {
        this.json = json;
    }

    List<PartitionProgress> reports(Predicate<PartitionId> wanted) throws IOException {
        require(JsonToken.START_ARRAY);
        List<PartitionProgress> reports = new ArrayList<>();
        try {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                PartitionProgress report = report(wanted);
                if (report != null) {
                    reports.add(report);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return reports;
    }

    private @Nullable PartitionProgress report(Predicate<PartitionId> wanted) throws IOException {
        PartitionId partition = null;
        String topic = null;
        String note = null;
        Long sourceLogStart = null;
        Long sourceEnd = null;
        Long localEnd = null;
        Long localHighWatermark = null;
        Long lagMs = null;
        Long bytesAppended = null;
        Long atMs = null;
        // Not written by earlier releases.
        int leaderEpoch = -1;
        long sourceAwaySinceMs = -1;
        boolean snapshot = false;
        Activity activity = Activity.UNKNOWN;
        boolean yielding = false;
        Confirmation confirmation = Confirmation.NONE;

        boolean skipped = false;
        require(JsonToken.START_OBJECT);
        while (nextField()) {
            switch (skipped ? "" : json.currentName()) {
                case "partition" -> {
                    partition = partition();
                    skipped = !wanted.test(partition);
                }
                case "topic" -> {
                    lastTopic = text(lastTopic);
                    topic = lastTopic;
                }
                case "leaderEpoch" -> leaderEpoch = json.getIntValue();
                case "sourceLogStart" -> sourceLogStart = json.getLongValue();
                case "sourceEnd" -> sourceEnd = json.getLongValue();
                case "localEnd" -> localEnd = json.getLongValue();
                case "localHighWatermark" -> localHighWatermark = json.getLongValue();
                case "lagMs" -> lagMs = json.getLongValue();
                case "sourceAwaySinceMs" -> sourceAwaySinceMs = json.getLongValue();
                case "bytesAppended" -> bytesAppended = json.getLongValue();
                case "note" -> note = text("");
                case "atMs" -> atMs = json.getLongValue();
                case "snapshot" -> snapshot = json.getBooleanValue();
                case "activity" -> activity = activity();
                case "yielding" -> yielding = json.getBooleanValue();
                case "confirmation" -> confirmation = confirmation();
                default -> json.skipChildren();
            }
        }
        return skipped
                ? null
                : new PartitionProgress(
                        present(partition, "partition"),
                        present(topic, "topic"),
                        leaderEpoch,
                        present(sourceLogStart, "sourceLogStart"),
                        present(sourceEnd, "sourceEnd"),
                        present(localEnd, "localEnd"),
                        present(localHighWatermark, "localHighWatermark"),
                        present(lagMs, "lagMs"),
                        sourceAwaySinceMs,
                        present(bytesAppended, "bytesAppended"),
                        present(note, "note"),
                        present(atMs, "atMs"),
                        snapshot,
                        activity,
                        yielding,
                        confirmation);
    }

    private PartitionId partition() throws IOException {
        String mirror = null;
        UUID topicId = null;
        Integer partition = null;
        require(JsonToken.START_OBJECT);
        while (nextField()) {
            switch (json.currentName()) {
                case "mirror" -> {
                    lastMirror = text(lastMirror);
                    mirror = lastMirror;
                }
                case "topicId" -> topicId = UUID.fromString(text(""));
                case "partition" -> partition = json.getIntValue();
                default -> json.skipChildren();
            }
        }
        return new PartitionId(present(mirror, "mirror"), present(topicId, "topicId"), present(partition, "partition"));
    }

    private Activity activity() throws IOException {
        double written = -1;
        double copied = -1;
        double recordBytes = -1;
        boolean grew = false;
        double peak = -1;
        require(JsonToken.START_OBJECT);
        while (nextField()) {
            switch (json.currentName()) {
                case "written" -> written = json.getDoubleValue();
                case "copied" -> copied = json.getDoubleValue();
                case "recordBytes" -> recordBytes = json.getDoubleValue();
                case "grew" -> grew = json.getBooleanValue();
                case "peak" -> peak = json.getDoubleValue();
                default -> json.skipChildren();
            }
        }
        return new Activity(written, copied, recordBytes, grew, peak);
    }

    private Confirmation confirmation() throws IOException {
        if (json.hasToken(JsonToken.VALUE_NULL)) {
            return Confirmation.NONE;
        }
        Integer nodeId = null;
        Long atMs = null;
        Boolean current = null;
        require(JsonToken.START_OBJECT);
        while (nextField()) {
            switch (json.currentName()) {
                case "nodeId" -> nodeId = json.getIntValue();
                case "atMs" -> atMs = json.getLongValue();
                case "current" -> current = json.getBooleanValue();
                default -> json.skipChildren();
            }
        }
        return new Confirmation(present(nodeId, "nodeId"), present(atMs, "atMs"), present(current, "current"));
    }

    /** Moves to the value of the object's next field; false at the end of the object. */
    private boolean nextField() throws IOException {
        return json.nextToken() == JsonToken.FIELD_NAME && json.nextToken() != null;
    }

    /** Returns the current string, as the instance {@code likely} if they are equal. */
    private String text(String likely) throws IOException {
        require(JsonToken.VALUE_STRING);
        String text = json.getText();
        return text.equals(likely) ? likely : text;
    }

    private void require(JsonToken token) throws IOException {
        if (!json.hasToken(token)) {
            throw new IOException(
                    "found " + json.currentToken() + " at field " + json.currentName() + "; accepted: " + token);
        }
    }

    private static <T> T present(@Nullable T value, String field) throws IOException {
        if (value == null) {
            throw new IOException("a report lacks the field " + field);
        }
        return value;
    }
}
