// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.testkit.cluster.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bill of materials in each package lists the package's contents. */
@Tag("push")
final class SbomIT {
    private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");

    @TempDir
    Path folder;

    /** Returns the SHA-256 of each jar, by its file name. */
    private static Map<String, String> jars(JsonNode sbom) {
        Map<String, String> jars = new TreeMap<>();
        for (JsonNode component : sbom.path("components")) {
            Matcher classifier = CLASSIFIER.matcher(component.path("purl").asText());
            String name = component.path("name").asText() + "-"
                    + component.path("version").asText() + (classifier.find() ? "-" + classifier.group(1) : "");
            for (JsonNode hash : component.path("hashes")) {
                if (hash.path("alg").asText().equals("SHA-256")) {
                    jars.put(name + ".jar", hash.path("content").asText());
                }
            }
        }
        return jars;
    }

    private static JsonNode read(Path sbom) throws IOException {
        assumeTrue(Files.exists(sbom), "the packages were made offline, where the plugin makes no bill of materials");
        JsonNode tree = new ObjectMapper().readTree(sbom.toFile());
        assertThat(tree.path("bomFormat").asText()).isEqualTo("CycloneDX");
        return tree;
    }

    private static String sha256(Path file) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theDaemonsSbomListsExactlyTheJarsOfThePackage() throws IOException, InterruptedException {
        Path root = Packages.unpackTar("kmirrord", folder);
        Map<String, String> packed = new TreeMap<>();
        try (Stream<Path> files = Files.list(root.resolve("lib"))) {
            files.forEach(jar -> packed.put(jar.getFileName().toString(), sha256(jar)));
        }
        assertThat(packed).hasSizeGreaterThan(20);
        assertThat(jars(read(root.resolve("kmirrord.cdx.json")))).isEqualTo(packed);
    }

    @Test
    void theBridgesSbomListsTheContentsOfItsJar() throws IOException, InterruptedException {
        Path root = Packages.unpackTar("kmirrord-bridge", folder);
        JsonNode sbom = read(root.resolve("kmirrord-bridge.cdx.json"));
        assertThat(sbom.path("components").findValuesAsText("name"))
                .contains(
                        "byte-buddy",
                        "kmirrord-bridge-core",
                        "kmirrord-bridge-client",
                        "kmirrord-bridge-line-" + Versions.DEFAULT.line())
                .allMatch(name -> name.equals("byte-buddy") || name.startsWith("kmirrord-bridge-"));
    }

    @Test
    void theSbomsAreBesideTheCopyrightFilesOfTheDebs() throws IOException, InterruptedException {
        Tool.assumeThere("dpkg-deb");
        for (String name : Packages.NAMES) {
            Path root = Packages.unpackDeb(name, Files.createDirectory(folder.resolve(name)));
            read(root.resolve("usr/share/doc/" + name + "/" + name + ".cdx.json"));
        }
    }
}
