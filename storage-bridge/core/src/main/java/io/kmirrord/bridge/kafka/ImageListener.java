// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/** Follows the metadata log. */
public interface ImageListener {

    /**
     * Called after a node has applied an image: on a broker after the leader and follower transitions, and on other nodes by the bridge's
     * publisher. Runs on the thread that publishes metadata, so it must neither block nor throw.
     */
    void onImage(MetadataDelta delta, MetadataImage image);
}
