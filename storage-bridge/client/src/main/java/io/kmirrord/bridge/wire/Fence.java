// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fence of one mirror topic, as the metadata log holds it: value of the dynamic config {@code kmirrord.fence.<topicId>} of the BROKER
 * resource {@value #RESOURCE_NAME}. Immutable.
 *
 * <p>Text form: {@code v1;<mirror>;<generation>;<phase>;<stop epoch>;<partition>=<phase>,...}. If more than 1,500 partitions would have to
 * be named: {@code v2}, and as the last field the phases of all partitions starting at 0, 2 bits each (0 PREPARING to 3 STOPPED, lowest
 * bits first), in Base64. Kafka accepts no value above 32,767 characters, enough for 98,000 partitions in this form.
 *
 * @param mirror name of the mirror that owns the topic
 * @param generation generation of the mirror topic, 1 or more
 * @param phase phase of every partition that {@code exceptions} does not name
 * @param stopEpoch first leader epoch of the block to which the stop raised the epochs, or -1 before a stop
 * @param exceptions partitions whose phase differs from {@code phase}
 */
public record Fence(String mirror, long generation, Phase phase, int stopEpoch, SortedMap<Integer, Phase> exceptions) {
    /** A node id that no broker may have: brokers ignore its configuration, and the Admin client cannot reach it. */
    public static final String RESOURCE_NAME = "2147483647";

    public static final String CONFIG_PREFIX = "kmirrord.fence.";

    private static final String VERSION = "v1";
    private static final String VERSION_PACKED = "v2";
    private static final int MOST_NAMED = 1_500;
    private static final int PHASES_PER_BYTE = 4;

    /** The position of a phase in this list is its 2-bit code. */
    private static final List<Phase> PACKED = List.of(Phase.PREPARING, Phase.MIRRORING, Phase.STOPPING, Phase.STOPPED);

    public Fence {
        new MirrorRef(mirror, generation);
        if (mirror.indexOf(';') >= 0) {
            throw new IllegalArgumentException("mirror '" + mirror + "' holds ';'; accepted: a name without it");
        }
        exceptions = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(exceptions));
    }

    public MirrorRef ref() {
        return new MirrorRef(mirror, generation);
    }

    public Phase phaseOf(int partition) {
        return exceptions.getOrDefault(partition, phase);
    }

    /** Returns the value to store. {@link #parse} is its inverse. */
    public String toText() {
        StringBuilder text = new StringBuilder(64);
        boolean packed = exceptions.size() > MOST_NAMED;
        text.append(packed ? VERSION_PACKED : VERSION)
                .append(';')
                .append(mirror)
                .append(';')
                .append(generation);
        text.append(';').append(phase).append(';').append(stopEpoch).append(';');
        if (packed) {
            return text.append(pack()).toString();
        }
        String comma = "";
        for (Map.Entry<Integer, Phase> exception : exceptions.entrySet()) {
            text.append(comma).append(exception.getKey()).append('=').append(exception.getValue());
            comma = ",";
        }
        return text.toString();
    }

    private String pack() {
        byte[] packed = new byte[exceptions.lastKey() / PHASES_PER_BYTE + 1];
        for (int partition = 0; partition < packed.length * PHASES_PER_BYTE; partition++) {
            int bits = PACKED.indexOf(phaseOf(partition)) << (2 * (partition % PHASES_PER_BYTE));
            packed[partition / PHASES_PER_BYTE] |= (byte) bits;
        }
        return Base64.getEncoder().encodeToString(packed);
    }

    private static SortedMap<Integer, Phase> unpack(String text, Phase phase) {
        byte[] packed = Base64.getDecoder().decode(text);
        SortedMap<Integer, Phase> exceptions = new TreeMap<>();
        for (int partition = 0; partition < packed.length * PHASES_PER_BYTE; partition++) {
            int bits = (packed[partition / PHASES_PER_BYTE] >> (2 * (partition % PHASES_PER_BYTE))) & 3;
            if (PACKED.get(bits) != phase) {
                exceptions.put(partition, PACKED.get(bits));
            }
        }
        return exceptions;
    }

    /**
     * Parses a stored value.
     *
     * @throws IllegalArgumentException naming the value, if it is not of this form; a topic whose fence cannot be
     *     read must be treated as fenced
     */
    public static Fence parse(String text) {
        String[] fields = text.split(";", -1);
        boolean packed = fields[0].equals(VERSION_PACKED);
        if (fields.length != 6 || !(packed || fields[0].equals(VERSION))) {
            throw new IllegalArgumentException("fence '" + text + "' is not of the form "
                    + "v1;<mirror>;<generation>;<phase>;<stop epoch>;<partition>=<phase>,...");
        }
        SortedMap<Integer, Phase> exceptions = new TreeMap<>();
        try {
            if (packed) {
                exceptions = unpack(fields[5], Phase.valueOf(fields[3]));
            } else if (!fields[5].isEmpty()) {
                for (String exception : fields[5].split(",", -1)) {
                    int equals = exception.indexOf('=');
                    exceptions.put(
                            Integer.parseInt(exception.substring(0, equals)),
                            Phase.valueOf(exception.substring(equals + 1)));
                }
            }
            return new Fence(
                    fields[1],
                    Long.parseLong(fields[2]),
                    Phase.valueOf(fields[3]),
                    Integer.parseInt(fields[4]),
                    exceptions);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("fence '" + text + "' has a bad field: " + e.getMessage(), e);
        }
    }
}
