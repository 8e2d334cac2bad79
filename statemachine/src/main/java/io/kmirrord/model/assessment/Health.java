// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

/** The health of a mirror, and the severity of a finding, from best to worst. The names are those of the JSON output. */
public enum Health {
    /** The evidence is current and shows no problem. */
    HEALTHY,
    /** No problem is known, but evidence is missing or stale. */
    UNKNOWN,
    WARNING,
    /** A failover now would lose data or be blocked. */
    CRITICAL
}
