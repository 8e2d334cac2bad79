// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * An ACL of the key's resource pattern.
 *
 * @param operation as Kafka names it, such as READ
 * @param permission ALLOW or DENY
 */
public record Acl(String principal, String host, String operation, String permission) {}
