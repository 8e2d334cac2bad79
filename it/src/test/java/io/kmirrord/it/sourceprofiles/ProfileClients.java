// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.KafkaSecurity;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.testkit.mirror.ProfileFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * The clients that a daemon creates from a source profile: its own, Kafka's Admin client and Kafka's consumer. Each profile is read as the
 * daemon reads it, from files that the test writes.
 */
final class ProfileClients implements AutoCloseable {
    private static final int ANSWER_SECONDS = 30;

    private final ProfileFiles files;
    private final SourceProfiles profiles;
    private final Set<KafkaSecurity> logins = ConcurrentHashMap.newKeySet();
    private final NettyResources resources = NettyResources.start(2, 16 << 20);

    ProfileClients(Path dir) {
        files = new ProfileFiles(dir);
        profiles = new SourceProfiles(dir, false, "host-1");
    }

    /** Writes a file that profiles can reference, and returns its path. */
    String file(String name, String content) {
        return files.file(name, content).toString();
    }

    SourceProfile profile(String name, Map<String, String> keys) throws ProfileException, SettingsException {
        files.write(name, keys);
        return read(name);
    }

    /** Reads a profile again, if one of its files has changed. */
    SourceProfile read(String name) throws ProfileException, SettingsException {
        return profiles.of(MirrorSettings.parse(Map.of("source.profile", name)).source());
    }

    /** Creates the client that replicates records. */
    WireClient wire(SourceProfile profile) {
        if (profile.login() instanceof KafkaSecurity login) {
            logins.add(login);
        }
        return NettyWireClient.create(
                WireConfig.of(profile.bootstrap(), "test", new Random(1))
                        .withSecurity(profile.login())
                        .withAddressMap(profile.addresses()),
                resources);
    }

    /** Connects like the client that replicates records, and fails if the source accepts the connection. */
    WireException refusal(SourceProfile profile) throws InterruptedException, TimeoutException {
        WireException refusal = failure(profile);
        if (refusal == null) {
            throw new AssertionError("let in with " + profile);
        }
        return refusal;
    }

    private @Nullable WireException failure(SourceProfile profile) throws InterruptedException, TimeoutException {
        try (WireClient client = wire(profile)) {
            client.metadata(TopicSelection.all()).get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return null;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WireException refusal) {
                return refusal;
            }
            throw new AssertionError(e);
        }
    }

    /** Connects with every client, and fails unless all are accepted. */
    void requireLetIn(SourceProfile profile) throws Exception {
        WireException refusal = failure(profile);
        if (refusal != null) {
            throw new AssertionError(refusal);
        }
        try (Admin admin = RoutedClients.admin(profile.kafkaClient())) {
            admin.describeCluster().clusterId().get(ANSWER_SECONDS, TimeUnit.SECONDS);
        }
        try (var consumer =
                RoutedClients.consumer(ClientSettings.consumer(StateTopicConfig.of(profile.kafkaClient())))) {
            consumer.listTopics();
        }
    }

    @Override
    public void close() {
        resources.close();
        // A login that outlives its token server retries under a JVM-wide lock, which delays other tests' tokens.
        logins.forEach(KafkaSecurity::close);
    }
}
