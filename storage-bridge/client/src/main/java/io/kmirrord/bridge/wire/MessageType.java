// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * One row of the message table, which keeps a message's encoder and decoder side by side. Immutable.
 *
 * @param number the {@code type} field of the frame; never reused for another message
 * @param name the name in logs and errors, such as APPEND
 */
record MessageType<T>(int number, String name, Class<T> form, Writer<T> writer, Reader<T> reader) {

    /** Writes the fields of a value in the order in which {@link Reader} reads them. */
    @FunctionalInterface
    interface Writer<T> {
        void write(FieldWriter out, T value);
    }

    /** Reads the fields of a value. */
    @FunctionalInterface
    interface Reader<T> {
        T read(FieldReader in) throws BridgeException;
    }

    void write(FieldWriter out, Object message) {
        writer.write(out, form.cast(message));
    }
}
