// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import org.jspecify.annotations.Nullable;

/** No broker of the cluster responded, and a retry may succeed. */
public final class NoBrokerException extends WireException {
    private static final long serialVersionUID = 1L;

    public NoBrokerException(String message, @Nullable Throwable cause) {
        super(ErrorCategory.RETRY, message, cause);
    }
}
