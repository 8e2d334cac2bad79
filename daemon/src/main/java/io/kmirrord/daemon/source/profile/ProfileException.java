// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

/** This host has no usable profile for a source. The message names the file, the host and the remedy, but never a secret. */
public final class ProfileException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String problem;

    public ProfileException(String message) {
        super(message);
        problem = message;
    }

    ProfileException(String profile, String problem) {
        super("source profile '" + profile + "' " + problem);
        this.problem = problem;
    }

    /** Returns the message without the profile's name, as in {@link SourceProfiles#problems}. */
    public String problem() {
        return problem;
    }
}
