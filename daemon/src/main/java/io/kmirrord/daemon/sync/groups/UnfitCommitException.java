// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

/**
 * A broker refused the offsets of one group with an error that makes the transactional producer unusable. Those that
 * hold it next leave these offsets out, so that the others can be committed: begin again, and decide again.
 */
public final class UnfitCommitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnfitCommitException(String group, String why) {
        super("offsets of group '" + group + "' were rejected: " + why);
    }
}
