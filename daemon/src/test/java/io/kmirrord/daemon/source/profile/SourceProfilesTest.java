// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.security.ClientCertificate;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which profile is in effect while its files change. */
final class SourceProfilesTest {
    private static final Map<String, String> MINIMAL = Map.of("bootstrap.servers", "a:9092,b:9092");

    @TempDir
    Path dir;

    private ProfileFolder folder;
    private SourceProfiles profiles;

    @BeforeEach
    void open() {
        folder = new ProfileFolder(dir);
        profiles = folder.profiles();
    }

    private static AclBinding read(String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:app", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    @Test
    void anAddressIsEnoughForAPlaintextSourceWhoseAclsAreNotSynced() throws ProfileException {
        folder.write(MINIMAL);
        SourceProfile west = profiles.of(ProfileFolder.west());
        assertThat(west.bootstrap()).containsExactly(Endpoint.parse("a:9092"), Endpoint.parse("b:9092"));
        assertThat(west.addresses()).isEqualTo(AddressMap.identity());
        assertThat(west.security()).isEqualTo(Map.of("security.protocol", "PLAINTEXT"));
        assertThat(west.policy().refusal("orders")).isNull();
        assertThat(west.policy().allows(read("orders"))).isFalse();
    }

    @Test
    void onlyTheProfileFileRestrictsWhatMayBeMirrored() throws ProfileException {
        folder.write(Map.of(
                "bootstrap.servers", "a:9092",
                "address.map", "a:9092=c:9093",
                "topics", "orders-.*, users",
                "acls.allowed", "topic;orders-.*;READ;ALLOW;*"));
        SourceProfile west = profiles.of(ProfileFolder.west());
        assertThat(west.addresses()).isEqualTo(AddressMap.parse("a:9092=c:9093"));
        assertThat(west.policy().refusal("orders-1")).isNull();
        assertThat(west.policy().refusal("salaries"))
                .isEqualTo("'topics' in " + dir
                        + "/west.properties on host host-1 does not allow it, but orders-.*,users");
        assertThat(west.policy().allows(read("orders-1"))).isTrue();
        assertThat(west.policy().allows(read("salaries"))).isFalse();
    }

    @Test
    void aMissingFileIsNamedAndFoundOnceItIsWritten() throws ProfileException {
        assertThatThrownBy(() -> profiles.of(ProfileFolder.west()))
                .isInstanceOf(ProfileException.class)
                .hasMessage("source profile 'west' cannot be used, see " + dir
                        + "/west.properties on host host-1: cannot read " + dir
                        + "/west.properties: the file does not exist; create it or correct the path");
        assertThat(profiles.digests()).isEmpty();
        folder.write(MINIMAL);
        assertThat(profiles.digests()).containsOnlyKeys("west");
        assertThat(profiles.of(ProfileFolder.west())).isNotNull();
        assertThat(profiles.problems()).isEmpty();
    }

    @Test
    void theLastValidProfileStaysInEffectWhenItsFileBecomesUnusable() throws Exception {
        Path file = folder.write(MINIMAL);
        SourceProfile good = profiles.of(ProfileFolder.west());
        Map<String, String> digests = profiles.digests();
        for (String broken : List.of("bootstrap.servers=a\n", "", "bootstrap.servers=a:1\nbotstrap=b:1\n")) {
            Files.writeString(file, broken);
            assertThat(profiles.digests()).isEqualTo(digests);
            assertThat(profiles.of(ProfileFolder.west())).isSameAs(good);
            assertThat(profiles.problems().get("west")).contains(file + " on host host-1: ");
        }
        Files.delete(file);
        assertThat(profiles.of(ProfileFolder.west())).isSameAs(good);
        assertThat(profiles.problems().get("west")).contains("the file does not exist");
        folder.write(Map.of("bootstrap.servers", "c:9092"));
        assertThat(profiles.digests()).isNotEqualTo(digests);
        assertThat(profiles.problems()).isEmpty();
        assertThat(profiles.of(ProfileFolder.west()).bootstrap()).containsExactly(Endpoint.parse("c:9092"));
    }

    @Test
    void aFileThatWasOnlyTouchedIsTheSame() throws Exception {
        Path file = folder.write(MINIMAL);
        SourceProfile before = profiles.of(ProfileFolder.west());
        Files.writeString(file, Files.readString(file));
        assertThat(profiles.of(ProfileFolder.west()).digest()).isEqualTo(before.digest());
    }

    @Test
    void aRenewedCertificateIsLoaded() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("certificates"));
        Path file = authority.issueExpired("mirror").pem();
        folder.write(Map.of(
                "bootstrap.servers", "a:9092",
                "security.protocol", "SSL",
                "ssl.keystore.location", file.toString()));
        assertThat(profiles.certificates()).isEmpty();
        profiles.of(ProfileFolder.west());
        ClientCertificate expired =
                Objects.requireNonNull(profiles.certificates().get("west"));
        assertThat(expired.file()).isEqualTo(file.toString());
        assertThat(expired.expires()).isBefore(Instant.now());

        authority.issue("mirror");
        assertThat(profiles.digests()).containsOnlyKeys("west");
        ClientCertificate renewed =
                Objects.requireNonNull(profiles.certificates().get("west"));
        assertThat(renewed.expires()).isAfter(Instant.now());
    }

    @Test
    void filesThatOthersCanChangeAreRejectedUntilTheirPermissionsAreCorrected() throws Exception {
        Path file = folder.write(MINIMAL);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        assertThatThrownBy(() -> profiles.of(ProfileFolder.west()))
                .hasMessageContaining(
                        "west.properties is writable by its group or by all users (mode 664): run chmod g-w,o-w");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(profiles.of(ProfileFolder.west())).isNotNull();
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatThrownBy(() -> folder.profiles().of(ProfileFolder.west()))
                .hasMessageContaining(dir + " is writable by its group or by all users (mode 777)");
    }

    @Test
    void theLayoutOfASecretVolumeDoesNotExcuseADirectoryThatCanBeWritten() throws IOException {
        folder.write(MINIMAL);
        Files.createSymbolicLink(dir.resolve("..data"), Path.of("."));
        Files.setAttribute(dir, "unix:mode", 01777);
        assertThatThrownBy(() -> profiles.of(ProfileFolder.west()))
                .hasMessageContaining(dir + " is writable by its group or by all users (mode 1777)");
    }

    @Test
    void filesOfAnotherUserAreRejected() throws IOException {
        Path file = folder.write(MINIMAL);
        int owner = (Integer) Files.getAttribute(file, "unix:uid");
        if (owner == 0) {
            owner = 12_345;
            Files.setAttribute(file, "unix:uid", owner);
        }
        int stranger = owner;
        assertThatThrownBy(() -> new TrustedFiles(stranger + 1).read(file, false))
                .hasMessageContaining("is owned by user " + stranger + ", who could redirect the daemon's credentials");
        assertThat(new TrustedFiles(stranger).read(file, false)).isNotEmpty();
    }

    @Test
    void aSourceNamedByItsAddressIsRejectedUnlessTheHostAllowsIt() throws ProfileException {
        SourceSettings settings = ProfileFolder.settings(Map.of("source.bootstrap.servers", "evil:9092"));
        assertThatThrownBy(() -> profiles.of(settings))
                .isInstanceOf(ProfileException.class)
                .hasMessageContainingAll(
                        "evil:9092, which the daemon on host host-1 does not allow",
                        dir.resolve("NAME.properties") + " on the host of every node",
                        "--set source.profile=NAME");
        SourceProfile allowed = new SourceProfiles(dir, true, "host-1").of(settings);
        assertThat(allowed.bootstrap()).containsExactly(Endpoint.parse("evil:9092"));
        assertThat(allowed.security()).isEmpty();
    }
}
