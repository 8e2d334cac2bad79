// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.server.access.KafkaPermissions;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.cli.server.http.HttpListener;
import io.kmirrord.cli.server.http.TrustedProxies;
import io.kmirrord.statetopic.StateTopicConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mirrorctl serve}. The server's classes are loaded only when it runs. */
@Command(
        name = "serve",
        description = {
            "Serves the admin API of a cluster over HTTP.",
            "Kafka authenticates each caller's Basic or Bearer credentials, and its ACLs decide which mirrors the caller may see and change. The operations run as the principal of --command-config. Switchover and failback need --cluster."
        })
public final class ServeCommand extends ClusterVerb {
    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address to listen on; default ${DEFAULT-VALUE}. TLS is required except on loopback.")
    private String listen = "127.0.0.1:8480";

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "The server's certificate chain, as PEM.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "The certificate's unencrypted PKCS #8 key, as PEM.")
    private Optional<Path> key = Optional.empty();

    @Option(
            names = "--principal-claim",
            paramLabel = "NAME",
            description =
                    "The claim of a Bearer token from which the brokers take the principal; default ${DEFAULT-VALUE}.")
    private String claim = "sub";

    @Option(
            names = "--evaluation",
            description =
                    "Serve a cluster that has no authorizer: every caller may do everything, without credentials or TLS.")
    private boolean evaluation;

    @Option(
            names = "--trusted-proxy",
            paramLabel = "ADDRESS",
            split = ",",
            description =
                    "IP addresses or CIDR ranges of HTTP proxies whose X-Forwarded-For header names the caller. Limits per address then apply to each caller.")
    private List<String> trustedProxies = List.of();

    @Option(
            names = "--share-client-cert",
            description =
                    "Present the client certificate of --command-config when authenticating callers, for a SASL listener with ssl.client.auth=required. The brokers must take the principal from SASL, as they do by default.")
    private boolean sharesCertificate;

    @Override
    protected int run() {
        TrustedProxies proxies = new TrustedProxies(trustedProxies);
        InetSocketAddress address = address();
        if (certificate.isPresent() != key.isPresent()
                || (key.isEmpty() && !evaluation && !address.getAddress().isLoopbackAddress())) {
            throw CliError.CANNOT_SERVE.withRemedy(
                    "pass both --tls-cert and --tls-key; only a loopback address can do without them",
                    "TLS is not configured for " + listen);
        }
        Invocation server = invocation();
        StateTopicConfig config = server.cluster().config();
        try (TopicLookup lookup = server.destinations().topics(config)) {
            note("connected to cluster " + lookup.clusterId());
        }
        KafkaPermissions.requireServable(config, evaluation, sharesCertificate).forEach(this::note);
        if (evaluation) {
            note("Warning: with --evaluation, anyone who can connect to " + listen
                    + " can fail over or delete every mirror.");
        }
        Permissions.Source kafka = (cluster, caller) -> KafkaPermissions.open(cluster, caller, sharesCertificate);
        try (AdminApi api = new AdminApi(server, kafka, evaluation, claim);
                HttpListener listener = new HttpListener(
                        address,
                        key.map(file -> new HttpListener.Tls(certificate.orElseThrow(), file)),
                        proxies,
                        api::lane,
                        api::handle)) {
            note("listening on " + (key.isPresent() ? "https://" : "http://")
                    + Utils.formatAddress(address.getHostString(), listener.port()));
            listener.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    private InetSocketAddress address() {
        int colon = listen.lastIndexOf(':');
        int port = listen.matches(".+:[0-9]{1,5}") ? Integer.parseInt(listen.substring(colon + 1)) : -1;
        InetSocketAddress address =
                port < 0 || port > 65_535 ? null : new InetSocketAddress(listen.substring(0, colon), port);
        if (address == null || address.isUnresolved()) {
            throw CliError.CANNOT_SERVE.withRemedy(
                    "pass --listen HOST:PORT, such as 0.0.0.0:8480 or [::1]:8480",
                    "'" + listen + "' is not an address");
        }
        return address;
    }
}
