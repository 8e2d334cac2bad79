// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import java.io.IOException;

/** A file is too large or is not usable text. Never contains the file's name or any of its content, which may be secret. */
public final class FileFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String remedy;

    FileFormatException(String reason, String remedy) {
        super(reason + "; " + remedy);
        this.reason = reason;
        this.remedy = remedy;
    }

    /** Returns the problem with the file. */
    public String reason() {
        return reason;
    }

    /** Returns what the operator should do. */
    public String remedy() {
        return remedy;
    }
}
