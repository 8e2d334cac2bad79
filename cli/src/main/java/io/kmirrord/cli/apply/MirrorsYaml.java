// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator.Feature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kmirrord.model.view.RpoPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints mirrors as a file that {@link MirrorsFile} reads, each value on a line of its own. Stateless. */
public final class MirrorsYaml {
    private static final ObjectWriter WRITER = YAMLMapper.builder()
            .disable(Feature.WRITE_DOC_START_MARKER, Feature.SPLIT_LINES)
            .enable(
                    Feature.MINIMIZE_QUOTES,
                    Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS,
                    Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build()
            .writer();

    private MirrorsYaml() {}

    /** Returns the text. */
    public static String print(List<MirrorDefinition> mirrors) {
        try {
            return WRITER.writeValueAsString(tree(mirrors)).stripTrailing();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot print mirrors as YAML", e);
        }
    }

    /** Returns the document as maps and lists. */
    public static Map<String, ?> tree(List<MirrorDefinition> mirrors) {
        var fields = new LinkedHashMap<String, Map<String, Object>>();
        for (var mirror : mirrors) {
            var values = new LinkedHashMap<String, Object>();
            values.put(MirrorsFile.SOURCE, mirror.source());
            put(values, MirrorsFile.TOPICS, mirror.topics());
            put(values, MirrorsFile.EXCLUDE, mirror.exclude());
            put(values, MirrorsFile.SETTINGS, mirror.settings());
            RpoPolicy rpo = mirror.rpo();
            put(
                    values,
                    MirrorsFile.RPO,
                    rpo == null
                            ? null
                            : rpo.rules().stream().map(MirrorsYaml::rule).toList());
            fields.put(mirror.mirror(), values);
        }
        return Map.of(MirrorsFile.MIRRORS, fields);
    }

    private static Map<String, Object> rule(RpoPolicy.Rule rule) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(MirrorsFile.TOPICS, rule.pattern());
        values.put(MirrorsFile.MAX, RpoPolicies.text(rule.maxMs()));
        put(
                values,
                MirrorsFile.RELEASE_AFTER,
                rule.releaseAfterMs() > 0 ? RpoPolicies.text(rule.releaseAfterMs()) : null);
        return values;
    }

    private static void put(Map<String, Object> values, String key, @Nullable Object value) {
        if (value != null) {
            values.put(key, value);
        }
    }
}
