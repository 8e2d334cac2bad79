// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.settings.MirrorSetting;
import io.kmirrord.statemachine.settings.Setting;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A daemon stops replicating a mirror that has an unknown setting, so {@code mirrorctl} must know which releases accept each one. */
final class SettingCapabilitiesTest {
    @ParameterizedTest
    @CsvSource({
        "0.1.0, f57735e0",
        "0.2.0, e9b468cb",
        "0.3.0, bea5797e",
        "0.4.0, f10ab265",
        "0.5.0, 72530212",
        "0.6.0, bdbdbe06"
    })
    void aSettingNeedsALaterCapabilityExactlyIfAReleaseLacksIt(String release, String commit) throws IOException {
        List<String> inventory = Files.readAllLines(Path.of("src/test/resources/releases", commit, "inventory.txt"));
        for (Setting<?> setting : MirrorSetting.TABLE.rows()) {
            boolean later = setting.since()
                    .filter(since -> Version.parse(since.capability().release()).compareTo(Version.parse(release)) > 0)
                    .isPresent();
            assertThat(later)
                    .as("whether %s declares, with since, a capability that %s lacks", setting.key(), release)
                    .isEqualTo(!inventory.contains("setting mirror " + setting.key()));
        }
    }
}
