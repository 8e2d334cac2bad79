// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kmirrord.protocol.BrokerTlsException;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.Peer;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.netty.handler.ssl.NotSslRecordException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsFailuresTest {
    private static final Endpoint ADDRESS = new Endpoint("broker", 9093);
    private static final char[] PASSWORD = CertificateAuthority.PASSWORD.toCharArray();

    private static boolean showsBroker(Throwable error) {
        return showsBroker(error, false);
    }

    private static boolean showsBroker(Throwable error, boolean validPeer) {
        return BrokerTlsException.caused(new TlsFailures(new Peer(1, ADDRESS, ADDRESS), true, () -> validPeer)
                .explain(error)
                .withMessage("lost"));
    }

    @Test
    void aRejectedClientCertificateShowsABrokerButPlaintextDoesNot() {
        assertThat(showsBroker(new SSLException("Received fatal alert: bad_certificate")))
                .isTrue();
        assertThat(showsBroker(new NotSslRecordException("HTTP/1.1 503"))).isFalse();
    }

    @Test
    void aHandshakeFailureShowsABrokerOnlyAfterItsCertificate() {
        SSLException alert = new SSLException("(handshake_failure) Received fatal alert: handshake_failure");
        assertThat(showsBroker(alert, true)).isTrue();
        assertThat(showsBroker(alert, false)).isFalse();
    }

    @Test
    void onlyACertificateForAnotherHostShowsNoBroker(@TempDir Path dir) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir);
        KeyStore trusted = KeyStore.getInstance(authority.trustStore().toFile(), PASSWORD);
        IssuedCertificate own = authority.issue("own", "dns:broker");
        IssuedCertificate ingress = authority.issue("ingress", "dns:ingress.local");
        IssuedCertificate expired = authority.issueExpired("expired");

        assertThat(showsBroker(rejection(own, null))).isTrue();
        assertThat(showsBroker(rejection(expired, trusted))).isTrue();
        assertThat(showsBroker(rejection(expired, null))).isFalse();
        assertThat(showsBroker(rejection(ingress, null))).isFalse();
        assertThat(showsBroker(rejection(ingress, trusted))).isFalse();
    }

    /** Returns the client's error of a handshake in memory. Without a store, it trusts the JDK's authorities. */
    private static Throwable rejection(IssuedCertificate presented, @Nullable KeyStore trusted) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(presented.keyStore().toFile(), PASSWORD), PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                keys.getKeyManagers(),
                new TrustManager[] {
                    new CertificateCheck((X509ExtendedTrustManager) trust.getTrustManagers()[0], engine -> {})
                },
                null);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        SSLEngine client = context.createSSLEngine(ADDRESS.host(), ADDRESS.port());
        client.setUseClientMode(true);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        client.setSSLParameters(parameters);
        SSLException error = assertThrows(SSLException.class, () -> {
            for (int record = 0; record < 10; record++) {
                pass(client, server);
                pass(server, client);
            }
        });
        assertThat(error).hasCauseInstanceOf(CertificateCheck.Refused.class);
        return error;
    }

    private static void pass(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer wire = ByteBuffer.allocate(1 << 16);
        from.wrap(ByteBuffer.allocate(0), wire);
        to.unwrap(wire.flip(), ByteBuffer.allocate(1 << 16));
        Optional.ofNullable(to.getDelegatedTask()).ifPresent(Runnable::run);
    }
}
