// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Response;
import java.util.Set;

/** The state of a node for HELLO, whether or not it is linked. This interface uses no broker types. Thread-safe. */
public interface HelloState {
    String clusterId();

    int nodeId();

    Set<Response.Role> roles();

    /** Returns true if the metadata contains at least one fence, or if that cannot be determined. */
    boolean fenceWanted();

    /** Returns whether the view of the fences follows the metadata log. */
    boolean fenceFollowed();
}
