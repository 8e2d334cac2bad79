// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.SourcesConfig;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class InheritedSourcesTest {
    private static final String SERVERS = "source.bootstrap.servers";

    @TempDir
    Path host;

    private final StateView view = new StateView();
    private Phase fence = Phase.MIRRORING;
    private long metadataOffset = 100;

    InheritedSourcesTest() {
        define("west", Map.of(SERVERS, "west-1:9092, west-2:9092"));
    }

    private void define(String mirror, Map<String, String> config) {
        view.apply(new StateRecord(
                new RecordKey.Mirror(mirror, view.revision(mirror) + 1, "op"),
                new RecordValue.Mirror(config, List.of(), List.of(), null, 1, false, 1)));
    }

    /** Creates the file that every release leaves in data.dir when it opens the state topic. */
    private void openStateTopic() throws IOException {
        Path folder = Files.createDirectories(host.resolve("data/state-topics/cluster"));
        Files.writeString(folder.resolve("__mirror_state.id"), "AAAAAAAAAAAAAAAAAAAAAg\n");
    }

    private InheritedSources daemon(boolean allowed, boolean set) {
        SourcesConfig config = new SourcesConfig(host.resolve("sources"), allowed, set, true);
        return new InheritedSources(config, host.resolve("data"), "cluster", "__mirror_state");
    }

    private AllowedAddresses start(InheritedSources daemon) throws IOException {
        daemon.beforeOpening();
        openStateTopic();
        Map<UUID, Fence> fences = Map.of(new UUID(1, 1), new Fence("west", 1, fence, -1, new TreeMap<>()));
        return daemon.allowed(
                () -> InheritedSources.configs(view),
                () -> new Response.Description(metadataOffset, fences, List.of()));
    }

    private List<String> start() throws IOException {
        return start(daemon(false, false)).entries();
    }

    private List<String> notes(AllowedAddresses addresses) {
        return new SourceNotes(addresses, new SourceProfiles(host.resolve("sources"), false, "host-1")).of(view);
    }

    @Test
    void anUpgradeInheritsTheAddressesOnceAndNoLaterRecordAddsOne() throws IOException {
        define("idle", Map.of(SERVERS, "idle:1", "source.address.map", "a:1 = b:2"));
        openStateTopic();
        List<String> inherited = start();
        assertThat(inherited).containsExactly("idle idle:1 a:1=b:2", "west west-1:9092,west-2:9092");

        define("west", Map.of(SERVERS, "forged:9092"));
        define("forged", Map.of(SERVERS, "forged:9092"));
        assertThat(start()).isEqualTo(inherited);
    }

    @Test
    void addingAProfileKeepsWhatWasInherited() throws IOException {
        openStateTopic();
        List<String> inherited = start();
        Files.createFile(Files.createDirectories(host.resolve("sources")).resolve("west.properties"));
        assertThat(start()).isNotEmpty().isEqualTo(inherited);
    }

    @Test
    void aFreshInstallInheritsNothingEvenIfItIsKilledAfterOpeningTheStateTopic() throws IOException {
        daemon(false, false).beforeOpening();
        openStateTopic();
        assertThat(start()).isEmpty();
    }

    @Test
    void aHostWithAProfileInheritsNothingEvenAfterTheProfileIsRemoved() throws IOException {
        openStateTopic();
        Path profile = Files.createFile(
                Files.createDirectories(host.resolve("sources")).resolve("west.properties"));
        assertThat(start()).isEmpty();
        Files.delete(profile);
        assertThat(start()).isEmpty();
    }

    @Test
    void anUnreadableProfileFolderPostponesTheDecision() throws IOException {
        openStateTopic();
        Path notAFolder = Files.createFile(host.resolve("sources"));
        assertThat(start()).isEmpty();
        Files.delete(notAFolder);
        assertThat(start()).hasSize(1);
    }

    @Test
    void theSampleThatThePackageInstallsIsNotAProfile() throws IOException {
        openStateTopic();
        Files.createFile(Files.createDirectories(host.resolve("sources")).resolve("example.properties.sample"));
        assertThat(start()).hasSize(1);
    }

    @Test
    void aClusterThatUsesProfilesPassesNothingOnToAHostThatLacksThem() throws IOException {
        openStateTopic();
        define("east", Map.of("source.profile", "east"));
        assertThat(start()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = Phase.class, names = "MIRRORING", mode = EnumSource.Mode.EXCLUDE)
    void anAddressThatNoDaemonIsKnownToHaveAcceptedIsNotInherited(Phase phase) throws IOException {
        openStateTopic();
        fence = phase;
        assertThat(start()).isEmpty();
    }

    @Test
    void nothingIsDecidedBeforeTheBrokerHasLoadedTheFences() throws IOException {
        openStateTopic();
        metadataOffset = -1;
        assertThatThrownBy(this::start).hasMessageContaining("has not loaded");
        metadataOffset = 100;
        assertThat(start()).hasSize(1);
    }

    @Test
    void anExplicitSettingOverridesWhatWasInherited() throws IOException {
        openStateTopic();
        assertThat(start()).hasSize(1);
        assertThat(start(daemon(false, true))).isEqualTo(AllowedAddresses.NONE);
        assertThat(start(daemon(true, true))).isEqualTo(AllowedAddresses.ALL);
    }

    @Test
    void notesNameAMirrorWhoseProfileIsUnusable() throws SettingsException {
        Map<String, String> config = Map.of("source.profile", "missing");
        define("west", config);
        SourceProfiles profiles = new SourceProfiles(host.resolve("sources"), false, "host-1");
        SourceSettings source = MirrorSettings.parse(config).source();
        assertThatThrownBy(() -> profiles.of(source)).isInstanceOf(ProfileException.class);
        assertThat(new SourceNotes(AllowedAddresses.NONE, profiles).of(view))
                .singleElement()
                .asString()
                .startsWith("Mirror west: source profile 'missing'");
    }

    @Test
    void notesExplainHowToMoveToAProfile() throws IOException {
        openStateTopic();
        AllowedAddresses inherited = start(daemon(false, false));
        String command = "mirrorctl config west --unset source.bootstrap.servers --set source.profile=NAME";
        assertThat(notes(inherited)).singleElement().asString().contains("keeps replicating", command);
        assertThat(notes(AllowedAddresses.NONE)).singleElement().asString().contains("cannot replicate", command);
        assertThat(notes(AllowedAddresses.ALL)).isEmpty();

        define("west", Map.of(SERVERS, "west-1:9092,west-2:9092", "source.address.map", "west-1:9092=forged:1"));
        assertThat(notes(inherited))
                .singleElement()
                .asString()
                .contains("cannot replicate", "--unset source.address.map");
    }
}
