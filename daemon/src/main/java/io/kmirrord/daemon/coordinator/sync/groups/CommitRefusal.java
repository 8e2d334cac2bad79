// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

/**
 * The reason why a group's commit was rejected.
 *
 * @param hasMembers the group now has members, which commit their own offsets
 * @param text the problem and the remedy, for operators
 */
public record CommitRefusal(boolean hasMembers, String text) {
    public static final CommitRefusal MEMBERS = new CommitRefusal(true, "it now has active members on the destination");

    /** The commit was rejected for a reason other than active members. */
    public static CommitRefusal because(String text) {
        return new CommitRefusal(false, text);
    }
}
