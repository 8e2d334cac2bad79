// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import java.io.IOException;

/** A salvage was rejected. The message gives the full reason and the remedy. */
public final class SalvageException extends IOException {
    private static final long serialVersionUID = 1L;

    SalvageException(String message) {
        super(message);
    }
}
