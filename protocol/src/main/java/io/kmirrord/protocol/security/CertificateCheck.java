// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Checks certificates of brokers as the JDK does, and says in each refusal what is wrong with the certificate. */
final class CertificateCheck extends X509ExtendedTrustManager {

    private static final int MOST_NAMES = 10;

    /** A refusal whose message can be shown to operators. */
    static final class Refused extends CertificateException {
        private static final long serialVersionUID = 1L;

        Refused(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private final X509ExtendedTrustManager jdk;

    CertificateCheck(X509ExtendedTrustManager jdk) {
        this.jdk = jdk;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            jdk.checkServerTrusted(chain, authType, engine);
        } catch (CertificateException e) {
            throw new Refused(reason(chain, authType, engine.getPeerHost(), e), e);
        }
    }

    private String reason(X509Certificate[] chain, String authType, String host, CertificateException refusal) {
        for (X509Certificate certificate : chain) {
            try {
                certificate.checkValidity();
            } catch (CertificateExpiredException e) {
                return "the certificate of " + subject(certificate) + " expired on "
                        + certificate.getNotAfter().toInstant() + ". Renew it on the source";
            } catch (CertificateNotYetValidException e) {
                return "the certificate of " + subject(certificate) + " is not valid before "
                        + certificate.getNotBefore().toInstant() + ". Check the clocks of both hosts";
            }
        }
        try {
            jdk.checkServerTrusted(chain, authType);
        } catch (CertificateException e) {
            return "its certificate was issued by " + chain[chain.length - 1].getIssuerX500Principal()
                    + ", which this host does not trust (" + root(refusal)
                    + "). Add that authority's certificate to ssl.truststore.location";
        }
        return "its certificate is not for " + host + " but for " + names(chain[0])
                + ". Reissue it with the name that the broker advertises, or correct the name in the bootstrap"
                + " servers";
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    private static String root(Throwable error) {
        Throwable deepest = error;
        while (deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        return String.valueOf(deepest.getMessage());
    }

    /** DNS names and addresses; the common name where there are none. */
    private static String names(X509Certificate certificate) {
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null && !alternatives.isEmpty()) {
                // Each entry is a type and a value.
                return alternatives.stream()
                        .limit(MOST_NAMES)
                        .map(entry -> String.valueOf(entry.get(1)))
                        .collect(Collectors.joining(", "));
            }
        } catch (CertificateException e) {
            return subject(certificate) + " (its other names cannot be read: " + e.getMessage() + ")";
        }
        return subject(certificate);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        jdk.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        jdk.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        jdk.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
