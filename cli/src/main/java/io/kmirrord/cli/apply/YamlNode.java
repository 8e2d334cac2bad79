// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.kmirrord.bridge.files.OperatorFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * A value of a YAML or JSON document, with its line. A map keeps both values of a duplicate key. Immutable.
 *
 * @param line counted from 1
 * @param key in the map that holds the value; empty elsewhere
 * @param text of a scalar, as it is written, including numbers and booleans; for an alias, its name
 * @param children values of a map or a list, in order
 */
public record YamlNode(Kind kind, int line, String key, String text, List<YamlNode> children) {
    /** Forms of a value. */
    public enum Kind {
        TEXT,
        /** No value, or {@code null}. */
        NOTHING,
        /** A reference to another place of the document. */
        ALIAS,
        LIST,
        MAP
    }

    /**
     * Reads a document.
     *
     * @throws IllegalArgumentException with the position of invalid YAML, or of a second document
     */
    static YamlNode read(String document) {
        List<YamlNode> documents;
        try {
            documents = documents(yaml(), document);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid YAML: " + e.getOriginalMessage(), e);
        }
        if (documents.size() > 1) {
            throw new IllegalArgumentException("line " + documents.get(1).line()
                    + ": a second YAML document starts; list all mirrors in one document");
        }
        return documents.isEmpty() ? new YamlNode(Kind.NOTHING, 1, "", "", List.of()) : documents.get(0);
    }

    /** Returns a parser factory for YAML up to the size limit of operators' files. */
    public static JsonFactory yaml() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(OperatorFiles.MAX_BYTES);
        return new YAMLFactory().rebuild().loaderOptions(options).build();
    }

    /**
     * Reads every document that is not empty.
     *
     * @throws JsonProcessingException whose message can quote the text
     */
    public static List<YamlNode> documents(JsonFactory format, String text) throws JsonProcessingException {
        List<YamlNode> documents = new ArrayList<>();
        try (JsonParser parser = format.createParser(text)) {
            while (parser.nextToken() != null) {
                YamlNode document = value(parser, "");
                if (document.kind() != Kind.NOTHING) {
                    documents.add(document);
                }
            }
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a text in memory", e);
        }
        return documents;
    }

    /** Reads the value that starts at the current token. */
    private static YamlNode value(JsonParser parser, String key) throws IOException {
        var line = parser.currentTokenLocation().getLineNr();
        var children = new ArrayList<YamlNode>();
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                var name = parser.getText();
                parser.nextToken();
                children.add(value(parser, name));
            }
            return new YamlNode(Kind.MAP, line, key, "", children);
        }
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                children.add(value(parser, ""));
            }
            return new YamlNode(Kind.LIST, line, key, "", children);
        }
        var kind = parser instanceof YAMLParser yaml && yaml.isCurrentAlias()
                ? Kind.ALIAS
                : parser.currentToken() == JsonToken.VALUE_NULL ? Kind.NOTHING : Kind.TEXT;
        return new YamlNode(kind, line, key, parser.getText(), children);
    }
}
