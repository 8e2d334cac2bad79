// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * The facts about a replica that a truncation needs. Immutable.
 *
 * @param cleanerCheckpoint offset that its cleaner has reached, -1 if it never ran or is unknown
 */
public record ReplicaLog(int nodeId, long cleanerCheckpoint) {}
