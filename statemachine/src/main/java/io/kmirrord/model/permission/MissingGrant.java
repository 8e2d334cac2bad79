// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

/**
 * A grant that a role lacks on one cluster. Immutable.
 *
 * @param principal empty if it is not certain
 * @param required whether a feature that the role uses fails without it; see {@link Feature#isRequired}
 */
public record MissingGrant(Role role, String principal, boolean required, Grant grant) {}
