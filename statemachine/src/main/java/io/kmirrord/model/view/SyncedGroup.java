// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * The origin of a group's offsets in one mirror topic on the destination. Immutable. Component names are those of the JSON.
 *
 * @param hadMembers the destination listed the group as one that has had members
 * @param digest of the offsets when this was recorded; {@code origin} says nothing about other offsets
 * @param vanishedMs wall clock since which their removal is delayed, because the source may have lost them; 0 if it is not
 */
public record SyncedGroup(String group, Origin origin, boolean hadMembers, String digest, long vanishedMs) {
    /** The origin of several offsets is the last of their origins in this order. */
    public enum Origin {
        /** The group sync. */
        SYNC,
        /** The offsets changed after the last record of an earlier coordinator. */
        UNKNOWN,
        /** A client of the destination. */
        LOCAL
    }
}
