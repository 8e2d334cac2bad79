// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateAuthorityTest {
    @TempDir
    private Path dir;

    private static X509Certificate first(IssuedCertificate issued, String name) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(issued.keyStore())) {
            store.load(in, CertificateAuthority.PASSWORD.toCharArray());
        }
        assertThat(store.getCertificateChain(name)).hasSize(2);
        return (X509Certificate) store.getCertificate(name);
    }

    @Test
    void issuesCertificatesThatItsTrustStoreVerifies() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir);
        X509Certificate broker = first(authority.issue("broker", "dns:localhost", "ip:127.0.0.1"), "broker");
        X509Certificate root;
        try (InputStream in = Files.newInputStream(authority.trustPem())) {
            root = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
        broker.verify(root.getPublicKey());
        broker.checkValidity();
        assertThat(broker.getSubjectAlternativeNames()).hasSize(2);
        assertThat(dir.resolve("broker.pem")).content().contains("BEGIN PRIVATE KEY", "BEGIN CERTIFICATE");
    }

    @Test
    void issuesExpiredCertificatesAndReplacesThem() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir);
        X509Certificate ended = first(authority.issueExpired("old", "dns:localhost"), "old");
        assertThatThrownBy(ended::checkValidity).isInstanceOf(CertificateExpiredException.class);
        first(authority.issue("old", "dns:localhost"), "old").checkValidity();
    }
}
