// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * The versions of the body layout. Both sides state a range in HELLO, the bridge responds with the highest version that both support, and
 * every later frame of the connection carries it. HELLO, its response and rejections never change their layout, so that two sides without a
 * common version can still report the mismatch.
 *
 * <p>A new version adds fields behind {@code if (fields.version() >= n)} in the tables of {@link RequestTypes} and {@link ResponseTypes}
 * and raises {@link #MAX}; a daemon keeps the versions of the last two releases.
 */
public final class WireVersion {
    /** Lowest version that this build supports. */
    public static final int MIN = 1;

    /** Highest version that this build supports. */
    public static final int MAX = 2;

    /** The version in HELLO frames, regardless of the version that is negotiated. */
    public static final int OF_HELLO = 1;

    private WireVersion() {}

    /**
     * Returns the highest version that is in both ranges.
     *
     * @throws BridgeException {@link ErrorCode#UNSUPPORTED_VERSION} with both ranges, if there is none
     */
    public static int negotiate(int theirMin, int theirMax) throws BridgeException {
        int version = Math.min(MAX, theirMax);
        if (theirMin > theirMax || version < MIN || version < theirMin) {
            throw new BridgeException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    MAX,
                    "wire versions " + theirMin + " to " + theirMax + " requested, but this side supports " + MIN
                            + " to " + MAX + "; upgrade the daemon or the storage bridge, whichever is older");
        }
        return version;
    }
}
