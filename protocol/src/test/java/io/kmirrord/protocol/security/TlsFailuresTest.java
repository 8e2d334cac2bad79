// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kmirrord.protocol.BrokerTlsException;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.Peer;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.netty.handler.ssl.NotSslRecordException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsFailuresTest {
    private static final Endpoint ADDRESS = new Endpoint("broker", 9093);

    private static boolean showsBroker(Throwable error) {
        return BrokerTlsException.caused(new TlsFailures(new Peer(1, ADDRESS, ADDRESS), true)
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
    void anExpiredCertificateShowsABrokerOnlyIfItsAuthorityIsTrusted(@TempDir Path dir) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir);
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        Certificate[] chain = KeyStore.getInstance(
                        authority.issueExpired("broker").keyStore().toFile(), password)
                .getCertificateChain("broker");
        assertThat(showsBroker(rejection(
                        chain, KeyStore.getInstance(authority.trustStore().toFile(), password))))
                .isTrue();
        assertThat(showsBroker(rejection(chain, null))).isFalse();
    }

    private static Throwable rejection(Certificate[] chain, @Nullable KeyStore trusted) throws Exception {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        X509ExtendedTrustManager jdk = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        return new CertificateCheck.Refused(
                "rejected",
                assertThrows(
                        CertificateException.class,
                        () -> jdk.checkServerTrusted(
                                Arrays.copyOf(chain, chain.length, X509Certificate[].class), "UNKNOWN")));
    }
}
