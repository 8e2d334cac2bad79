// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

/** A request to the daemons that did not succeed. It may still have taken effect. */
public final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FailedException(String message) {
        super(message);
    }
}
