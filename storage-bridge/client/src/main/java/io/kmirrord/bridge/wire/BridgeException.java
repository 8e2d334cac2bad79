// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/** A rejection by the bridge. The operation throws it inside the bridge, and the client throws it in the daemon. Immutable. */
public final class BridgeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final long value;

    /**
     * Creates a rejection.
     *
     * @param value the number that the code's Javadoc describes, otherwise -1
     * @param message states the invalid value, the accepted values and the remedy
     */
    public BridgeException(ErrorCode code, long value, String message) {
        super(message);
        this.code = code;
        this.value = value;
    }

    public BridgeException(ErrorCode code, String message) {
        this(code, -1, message);
    }

    public ErrorCode code() {
        return code;
    }

    public long value() {
        return value;
    }
}
