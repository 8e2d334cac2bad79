// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

/**
 * Reasons why a group's commit was refused.
 *
 * @param hasMembers it has members by now, who commit their own offsets
 * @param text for operators: what is wrong, what to do
 */
public record CommitRefusal(boolean hasMembers, String text) {
    public static final CommitRefusal MEMBERS = new CommitRefusal(true, "it now has active members on the destination");

    /** The commit was refused for another reason than active members. */
    public static CommitRefusal because(String text) {
        return new CommitRefusal(false, text);
    }
}
