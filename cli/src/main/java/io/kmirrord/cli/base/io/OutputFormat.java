// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import java.util.Locale;

/** Formats of a printed result. */
public enum OutputFormat {
    TABLE,
    JSON,
    YAML;

    /** Returns whether a result is one document for programs, errors included. */
    public boolean isDocument() {
        return this != TABLE;
    }

    /**
     * Returns a value as a document.
     *
     * @throws IllegalStateException for {@link #TABLE}, which each report lays out itself
     */
    public String document(Object value) {
        return switch (this) {
            case JSON -> Json.of(value);
            case YAML -> Yaml.of(value);
            case TABLE -> throw new IllegalStateException("a table is no document");
        };
    }

    /** Returns the name as it is written on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
