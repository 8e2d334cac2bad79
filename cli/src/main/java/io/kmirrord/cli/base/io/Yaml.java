// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.kmirrord.model.view.Skipped;

/** YAML as all commands print it: the same documents as {@link Json}. Absent values are left out. */
final class Yaml {
    private static final ObjectMapper MAPPER = new ObjectMapper(YAMLFactory.builder()
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build())
            .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL)
            .addMixIn(Skipped.class, Json.WholeText.class);

    private Yaml() {}

    static String of(Object value) {
        try {
            return MAPPER.writeValueAsString(value).stripTrailing();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot print " + value.getClass() + " as YAML", e);
        }
    }
}
