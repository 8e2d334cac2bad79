// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Writes and reads a {@link SourceSurvey} as lines, for {@link OutcomeParts}. Thread-safe.
 *
 * <pre>
 * [name, id or null, matching, reason or null, text or null, unread]    a topic
 * [log start, last stable, high watermark, destination end]             the next partition of that topic
 * </pre>
 *
 * <p>The line of a skipped topic continues with its fact and its advice, except in releases up to 0.4.0.
 * A later release may add elements at the end of a line; they are ignored.
 */
public final class SurveyCodec {
    private static final int TEXT_LIMIT = 1_000;

    private final ObjectMapper mapper = new ObjectMapper();

    public List<String> encode(SourceSurvey survey) {
        List<String> lines = new ArrayList<>();
        survey.topics().forEach((name, topic) -> {
            Skipped skipped = topic.skipped();
            ArrayNode line = mapper.createArrayNode()
                    .add(shortened(name))
                    .add(topic.id() == null ? null : topic.id().toString())
                    .add(topic.matching())
                    .add(skipped == null ? null : skipped.reason())
                    .add(skipped == null ? null : shortened(skipped.text()))
                    .add(shortened(topic.unread()));
            if (skipped != null && skipped.clauses() != null) {
                line.add(shortened(skipped.clauses().fact()))
                        .add(shortened(skipped.clauses().advice()));
            }
            lines.add(line.toString());
            topic.partitions()
                    .forEach(one -> lines.add("[" + one.logStart() + "," + one.lastStable() + "," + one.highWatermark()
                            + "," + one.destinationEnd() + "]"));
        });
        return lines;
    }

    private static String shortened(String text) {
        return Printable.line(text.length() <= TEXT_LIMIT ? text : text.substring(0, TEXT_LIMIT) + "...");
    }

    /**
     * Reads lines.
     *
     * @param atMs the coordinator's wall clock
     * @throws IllegalArgumentException naming the line that is not of this form
     */
    public SourceSurvey decode(List<String> lines, long atMs) {
        List<JsonNode> nodes = lines.stream().map(this::node).toList();
        Map<String, SourceSurvey.Topic> topics = new HashMap<>();
        int next = 0;
        while (next < nodes.size()) {
            JsonNode topic = nodes.get(next++);
            List<SourceSurvey.Partition> partitions = new ArrayList<>();
            while (next < nodes.size() && nodes.get(next).path(0).isNumber()) {
                JsonNode line = nodes.get(next++);
                partitions.add(
                        new SourceSurvey.Partition(offset(line, 0), offset(line, 1), offset(line, 2), offset(line, 3)));
            }
            topics.put(text(topic, 0), topic(topic, partitions));
        }
        return new SourceSurvey(topics, atMs);
    }

    private static SourceSurvey.Topic topic(JsonNode line, List<SourceSurvey.Partition> partitions) {
        Clauses clauses = line.path(7).isTextual() ? new Clauses(text(line, 6), text(line, 7)) : null;
        return new SourceSurvey.Topic(
                line.path(1).isNull() ? null : UUID.fromString(text(line, 1)),
                line.path(2).asBoolean(true),
                partitions,
                line.path(3).isNull()
                        ? null
                        : new Skipped("topic", text(line, 0), text(line, 3), text(line, 4), null, clauses),
                text(line, 5));
    }

    private JsonNode node(String line) {
        try {
            return mapper.readTree(line);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("'" + Printable.shortLine(line) + "'; accepted: a JSON array", e);
        }
    }

    private static long offset(JsonNode line, int at) {
        JsonNode offset = line.path(at);
        if (!offset.isIntegralNumber() || !offset.canConvertToLong() || offset.longValue() < SourceSurvey.UNKNOWN) {
            throw malformed(line, "offset", at);
        }
        return offset.longValue();
    }

    private static String text(JsonNode line, int at) {
        String text = line.path(at).textValue();
        if (text == null) {
            throw malformed(line, "text", at);
        }
        return Printable.line(text);
    }

    private static IllegalArgumentException malformed(JsonNode line, String expected, int at) {
        return new IllegalArgumentException(
                "'" + Printable.shortLine(line.toString()) + "' has no " + expected + " at index " + at);
    }
}
