// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/** A mirror on any cluster, and the cluster that it replicates from. */
public record Hop(String mirror, String sourceClusterId) {}
