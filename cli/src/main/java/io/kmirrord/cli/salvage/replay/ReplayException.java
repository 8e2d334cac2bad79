// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

/** The failure of one salvage, which does not stop the others. Its message includes the remedy. */
final class ReplayException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReplayException(String message) {
        super(message);
    }
}
