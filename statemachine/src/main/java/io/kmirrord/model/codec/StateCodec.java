// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.TrailingGap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records of {@code __mirror_state} as JSON. Thread-safe.
 *
 * <pre>
 * key    {"type":"MirrorPartitionState","v":1,"mirror":"west","topicId":"...","partition":3, ...}
 * value  {"type":"MirrorPartitionState","v":1, ...}      or nothing: a tombstone
 * </pre>
 *
 * <p>The names are those of the records' components. Unknown fields are ignored. The bytes of a key never change between
 * releases, or compaction would keep both: nothing is ever added to a key of a type that exists. A field that a later
 * release adds to a value is unknown to this one; that release declares its default in {@link AddedComponents}.
 */
public final class StateCodec {
    /** Version that this release writes, and the highest that it reads. */
    public static final int VERSION = 1;

    private static final String TYPE = "type";
    private static final String VERSION_FIELD = "v";
    /** The details of an outcome, which are the only multi-line texts. */
    private static final String DETAILS = "details";

    private static final byte DELETE = 0x7f;

    private static final Map<String, Class<? extends RecordKey>> KEYS = byName(RecordKey.class);
    private static final Map<String, Class<? extends RecordValue>> VALUES = byName(RecordValue.class);

    /** Types of release 0.1 that {@link DaemonRequest.FormerRequest} stands for. */
    private static final Set<String> FORMER_REQUESTS =
            Set.of("TopicRequest", "FenceRequest", "EpochRequest", "ProducerIdRequest", "PromoteRequest");

    /** Shared, because a mapper inspects each type on first use. */
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .visibility(PropertyAccessor.GETTER, JsonAutoDetect.Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            // A record without these components keeps the bytes that earlier releases wrote.
            .withConfigOverride(Rewind.class, StateCodec::omitNull)
            .withConfigOverride(TrailingGap.class, StateCodec::omitNull)
            .build();

    private static void omitNull(MutableConfigOverride type) {
        type.setIncludeAsProperty(
                JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.USE_DEFAULTS));
    }

    private static <T> Map<String, Class<? extends T>> byName(Class<T> sealed) {
        return records(sealed).collect(Collectors.toUnmodifiableMap(Class::getSimpleName, type -> type));
    }

    /** Returns the records that a sealed type permits. */
    private static <T> Stream<Class<? extends T>> records(Class<? extends T> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(each -> records(each.asSubclass(type)));
    }

    /** Returns the types of values, for tests and documentation. */
    public static Stream<String> valueTypes() {
        return VALUES.keySet().stream().sorted();
    }

    /** Inspects the types that the state topic of any running mirror contains, which otherwise delays the first records. */
    public static void preload() {
        for (Class<?> key : List.of(
                RecordKey.Heartbeat.class,
                RecordKey.MirrorPartitionState.class,
                RecordKey.Mirror.class,
                RecordKey.MirrorTopic.class,
                RecordKey.Operation.class)) {
            MAPPER.readerFor(key);
            MAPPER.writerFor(key);
            MAPPER.readerFor(VALUES.get(key.getSimpleName()));
        }
    }

    /** Returns the bytes of a key: always the same for equal keys. */
    public byte[] encode(RecordKey key) {
        return bytes(key);
    }

    /** Returns the bytes of a value, null for a tombstone. */
    public byte @Nullable [] encode(@Nullable RecordValue value) {
        return value == null ? null : bytes(value);
    }

    /** Writes the components of a record after type and version, into the same object. */
    private byte[] bytes(Object content) {
        String type =
                "{\"" + TYPE + "\":\"" + content.getClass().getSimpleName() + "\",\"" + VERSION_FIELD + "\":" + VERSION;
        try {
            byte[] components = MAPPER.writeValueAsBytes(content);
            boolean none = components.length == 2;
            byte[] begin = (none ? type : type + ",").getBytes(StandardCharsets.UTF_8);
            int afterBrace = components.length - 1;
            return ByteBuffer.allocate(begin.length + afterBrace)
                    .put(begin)
                    .put(components, 1, afterBrace)
                    .array();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("plain values are always writable: " + content, e);
        }
    }

    /**
     * Reads a record. Never throws, whatever the input. Texts are made printable, see {@link Printable}; only the details of an outcome
     * keep their lines.
     *
     * @param key null where a record has none, which is malformed
     * @param value null for a tombstone
     * @param writtenMs wall clock of the broker that appended it
     */
    public Decoded decode(byte @Nullable [] key, byte @Nullable [] value, long writtenMs) {
        return decode(key, value, new RecordRules(writtenMs));
    }

    /** As {@link #decode(byte[], byte[], long)}, for a record that is not in a topic. */
    public Decoded decode(byte @Nullable [] key, byte @Nullable [] value) {
        return decode(key, value, RecordRules.AT_ANY_TIME);
    }

    private Decoded decode(byte @Nullable [] key, byte @Nullable [] value, RecordRules rules) {
        try {
            RecordKey decodedKey = read(key, KEYS);
            if (!Arrays.equals(encode(decodedKey), key)) {
                // Compaction would keep it permanently alongside the record of the same key.
                return unreadable(
                        Decoded.Cause.MALFORMED,
                        "a key that is not in kmirrord's canonical form; accepted: "
                                + new String(encode(decodedKey), StandardCharsets.UTF_8));
            }
            RecordValue decodedValue = value == null ? null : read(value, VALUES);
            return new Decoded.Known(
                    checked(RecordSize.restored(new StateRecord(decodedKey, decodedValue).checked()), rules));
        } catch (UnreadableException e) {
            return unreadable(e.cause, e.detail);
        } catch (JsonProcessingException e) {
            return unreadable(Decoded.Cause.MALFORMED, String.valueOf(e.getOriginalMessage()));
        } catch (IOException | IllegalArgumentException e) {
            return unreadable(Decoded.Cause.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    private static Decoded unreadable(Decoded.Cause cause, String detail) {
        return new Decoded.Unreadable(cause, Printable.shortLine(detail));
    }

    /**
     * Returns the record.
     *
     * @throws IllegalArgumentException naming the value that readers would reject
     */
    public static StateRecord checked(StateRecord record) {
        return checked(record, RecordRules.AT_ANY_TIME);
    }

    private static StateRecord checked(StateRecord record, RecordRules rules) {
        rules.check((Record) record.checked().key());
        RecordValue value = record.value();
        if (value != null) {
            rules.check((Record) value);
            rules.checkOrder(value.order());
        }
        return record;
    }

    private <T> T read(byte @Nullable [] bytes, Map<String, Class<? extends T>> types)
            throws IOException, UnreadableException {
        if (bytes == null) {
            throw new UnreadableException(Decoded.Cause.MALFORMED, "a record without a key");
        }
        JsonNode node = MAPPER.readTree(bytes);
        if (!(node instanceof ObjectNode object)
                || !node.path(TYPE).isTextual()
                || !node.path(VERSION_FIELD).isInt()) {
            throw new UnreadableException(
                    Decoded.Cause.MALFORMED, "accepted: a JSON object with the fields type and v");
        }
        String name = node.path(TYPE).textValue();
        Class<? extends T> type =
                types.get(isFormerRequest(name, object) ? DaemonRequest.FormerRequest.class.getSimpleName() : name);
        if (type == null) {
            throw new UnreadableException(Decoded.Cause.UNKNOWN_TYPE, name);
        }
        int version = node.path(VERSION_FIELD).intValue();
        if (version < 1 || version > VERSION) {
            throw new UnreadableException(
                    Decoded.Cause.UNKNOWN_VERSION,
                    type.getSimpleName() + " of version " + version + "; accepted: 1 to " + VERSION);
        }
        AddedComponents.supply(object, type, MAPPER);
        return MAPPER.treeToValue(mayHoldOthers(bytes) ? printable(object, false) : object, type);
    }

    /** Release 0.1 also defined a CheckRequest and a VerifyRequest, with other fields than those that are served now. */
    private static boolean isFormerRequest(String type, ObjectNode value) {
        return FORMER_REQUESTS.contains(type)
                || (type.equals("CheckRequest") && !value.has("nodeId") && !value.has("config"))
                || (type.equals("VerifyRequest") && !value.has("bytesPerSecond") && !value.has("atMs"));
    }

    /** Returns whether a JSON text may hold characters that are not printable: literally, or as escapes. */
    private static boolean mayHoldOthers(byte[] json) {
        for (byte b : json) {
            if (b == '\\' || b < ' ' || b == DELETE) {
                return true;
            }
        }
        return false;
    }

    private static JsonNode printable(JsonNode node, boolean keepsLines) {
        return switch (node) {
            case TextNode text ->
                TextNode.valueOf(keepsLines ? Printable.lines(text.textValue()) : Printable.line(text.textValue()));
            case ArrayNode array -> {
                ArrayNode all = MAPPER.createArrayNode();
                array.forEach(one -> all.add(printable(one, keepsLines)));
                yield all;
            }
            case ObjectNode object -> {
                ObjectNode all = MAPPER.createObjectNode();
                object.properties()
                        .forEach(field -> all.set(
                                Printable.line(field.getKey()),
                                printable(
                                        field.getValue(),
                                        keepsLines || field.getKey().equals(DETAILS))));
                yield all;
            }
            default -> node;
        };
    }

    private static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1L;
        private final Decoded.Cause cause;
        private final String detail;

        UnreadableException(Decoded.Cause cause, String detail) {
            super(detail);
            this.cause = cause;
            this.detail = detail;
        }
    }
}
