// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.Json;
import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.model.settings.Setting;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the published document and the guide equal to what the server accepts. */
final class OpenApiTest {
    private static final Path REFERENCE = Path.of("..", "docs", "reference");

    @Test
    void thePublishedDocumentIsTheServedOne() throws IOException {
        Path file = REFERENCE.resolve("openapi.json");
        String served = Json.of(OpenApi.document()) + "\n";
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(file, served);
        }
        assertThat(file)
                .as("run this test with -Dgolden.update=true, and classify new fields in Disclosure")
                .hasContent(served);
    }

    @Test
    void theGuideListsTheSettingsThatATeamCanChange() throws IOException {
        Golden.checkPart(
                Path.of("..", "docs", "operate", "admin-api.md"),
                "<!-- settings: written by OpenApiTest -->\n",
                "<!-- end of settings -->\n",
                "Without ALTER on the cluster, only these settings can be changed: "
                        + code(AccessRules.OWNER_SETTINGS.stream()) + ".\n");
        assertThat(MirrorSetting.TABLE.rows()).map(Setting::key).containsAll(AccessRules.OWNER_SETTINGS);
    }

    private static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }
}
