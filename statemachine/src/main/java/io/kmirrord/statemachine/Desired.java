// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** State that an operator can request. */
public enum Desired {
    MIRRORING,
    PAUSED,
    /** Final within a generation: a generation never resumes once a stop was requested. */
    STOPPED
}
