// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

/** The daemons whose success a request needs. */
public enum Quorum {
    /** The change must be in force on every running broker. */
    ALL,
    /** The controller's decision is enough, so that a dead daemon cannot keep the source closed. */
    ANY
}
