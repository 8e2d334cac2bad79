// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Checks certificates of brokers as the JDK does, and states in each rejection what is wrong with the certificate. */
final class CertificateCheck extends X509ExtendedTrustManager {

    private static final int MOST_NAMES = 10;

    /** A rejection whose message can be shown to operators. */
    static final class Refused extends CertificateException {
        private static final long serialVersionUID = 1L;

        private final boolean ofBroker;

        private Refused(String message, Throwable cause, boolean ofBroker) {
            super(message, cause);
            this.ofBroker = ofBroker;
        }

        /** Returns whether the certificate appears to be the broker's, and not the default one of an ingress. Grants no trust. */
        boolean ofBroker() {
            return ofBroker;
        }
    }

    private final X509ExtendedTrustManager jdk;
    private final Consumer<SSLEngine> accepted;

    /** @param accepted receives each engine whose peer has presented a valid certificate */
    CertificateCheck(X509ExtendedTrustManager jdk, Consumer<SSLEngine> accepted) {
        this.jdk = jdk;
        this.accepted = accepted;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            jdk.checkServerTrusted(chain, authType, engine);
        } catch (CertificateException e) {
            // The JDK checks the dates only of a chain that leads to a trusted authority.
            boolean ofBroker = root(e) instanceof CertificateExpiredException || namesPeer(chain[0], authType, engine);
            throw new Refused(reason(chain, authType, engine.getPeerHost(), e), e, ofBroker);
        }
        accepted.accept(engine);
    }

    /** The JDK has no public matcher of host names, but the name is all that it checks in a certificate that is its own trust anchor. */
    private static boolean namesPeer(X509Certificate certificate, String authType, SSLEngine engine) {
        try {
            KeyStore anchor = KeyStore.getInstance("PKCS12");
            anchor.load(null, null);
            anchor.setCertificateEntry("peer", certificate);
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(anchor);
            ((X509ExtendedTrustManager) factory.getTrustManagers()[0])
                    .checkServerTrusted(new X509Certificate[] {certificate}, authType, engine);
            return true;
        } catch (GeneralSecurityException | IOException otherName) {
            return false;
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
                    + ", which this host does not trust (" + root(refusal).getMessage()
                    + "). Add that authority's certificate to ssl.truststore.location";
        }
        return "its certificate is not for " + host + " but for " + names(chain[0])
                + ". Reissue it with the name that the broker advertises, or correct the name in the bootstrap"
                + " servers";
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    private static Throwable root(Throwable error) {
        Throwable deepest = error;
        while (deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        return deepest;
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
