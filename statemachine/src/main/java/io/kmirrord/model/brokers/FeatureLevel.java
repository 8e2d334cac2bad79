// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

/**
 * A feature of a cluster. Immutable.
 *
 * @param finalized 0 if the feature is disabled
 * @param supported the highest level that the cluster's Kafka version supports
 */
public record FeatureLevel(int finalized, int supported) {
    static final FeatureLevel UNSUPPORTED = new FeatureLevel(0, 0);
}
