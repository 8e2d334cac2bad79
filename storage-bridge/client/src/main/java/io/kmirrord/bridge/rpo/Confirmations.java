// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.rpo;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The offsets that a destination has committed, sent to the source's leader. They travel in a tagged field of an
 * OffsetForLeaderEpoch request without topics, which a broker without this feature ignores. Immutable.
 *
 * @param destination cluster id
 */
public record Confirmations(String mirror, String destination, List<Position> positions) {
    /** Far above Kafka's own tags. Another layout needs another tag. */
    public static final int TAG = 0x6b6d02;

    /**
     * The log of a mirror partition.
     *
     * @param offset its high watermark; -1 confirms nothing, and only requests the standing
     * @param lastEpoch the leader epoch of its last batch; -1 if it is empty
     */
    public record Position(UUID topicId, int partition, long offset, int lastEpoch) {}

    /** The result for a position. The names are sent. */
    public enum Status {
        /** The position includes every record that is older than the exposure's age. */
        CONFIRMED,
        /** The position is missing, too low or not in the leader's log; or, at limit 0, a transaction was open recently. */
        UNCONFIRMED,
        NOT_LEADER,
        /** The leader has no limit of this mirror for the topic. */
        NO_LIMIT,
        WRONG_PRINCIPAL
    }

    /**
     * A partition as its leader sees it; {@code attempt} and {@code enforced} are those of its {@link Limit}.
     *
     * @param transactional whether the partition has a transactional producer; checked only before a limit of 0 is enforced
     */
    public record Standing(Status status, long attempt, boolean enforced, boolean transactional, Exposure exposure) {
        /** Returns a result that says nothing about a limit. */
        public static Standing of(Status status) {
            return new Standing(status, -1, false, false, Exposure.NONE);
        }
    }

    /**
     * The response.
     *
     * @param principal of the sender, as the broker authenticated it
     * @param standings in the order of the positions
     */
    public record Receipt(String principal, List<Standing> standings) {
        public byte[] toBytes() {
            return write(out -> {
                out.writeUTF(principal);
                for (Standing one : standings) {
                    out.writeUTF(one.status().name());
                    out.writeLong(one.attempt());
                    out.writeBoolean(one.enforced());
                    out.writeBoolean(one.transactional());
                    out.writeLong(one.exposure().ageMs());
                    out.writeLong(one.exposure().waitingMs());
                }
            });
        }

        /** Reads a response; throws {@link IllegalArgumentException} if it is malformed. */
        public static Receipt parse(byte[] bytes) {
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
                String principal = in.readUTF();
                List<Standing> standings = new ArrayList<>();
                while (in.available() > 0) {
                    standings.add(new Standing(
                            Status.valueOf(in.readUTF()),
                            in.readLong(),
                            in.readBoolean(),
                            in.readBoolean(),
                            new Exposure(in.readLong(), in.readLong())));
                }
                return new Receipt(principal, standings);
            } catch (IOException e) {
                throw new IllegalArgumentException("a malformed RPO receipt of " + bytes.length + " bytes", e);
            }
        }
    }

    private interface Fields {
        void writeTo(DataOutputStream out) throws IOException;
    }

    public byte[] toBytes() {
        return write(out -> {
            out.writeUTF(mirror);
            out.writeUTF(destination);
            for (Position one : positions) {
                out.writeLong(one.topicId().getMostSignificantBits());
                out.writeLong(one.topicId().getLeastSignificantBits());
                out.writeInt(one.partition());
                out.writeLong(one.offset());
                out.writeInt(one.lastEpoch());
            }
        });
    }

    /** Reads a request; throws {@link IllegalArgumentException} if it is malformed, or larger than 4 MiB. */
    public static Confirmations parse(byte[] bytes) {
        // Any client of the broker can send one. This is enough for 130,000 partitions.
        if (bytes.length > 4 << 20) {
            throw new IllegalArgumentException(
                    "RPO confirmations of " + bytes.length + " bytes; accepted: up to 4 MiB");
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            String mirror = in.readUTF();
            String destination = in.readUTF();
            List<Position> positions = new ArrayList<>();
            while (in.available() > 0) {
                positions.add(new Position(
                        new UUID(in.readLong(), in.readLong()), in.readInt(), in.readLong(), in.readInt()));
            }
            return new Confirmations(mirror, destination, positions);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed RPO confirmations of " + bytes.length + " bytes", e);
        }
    }

    private static byte[] write(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            fields.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
