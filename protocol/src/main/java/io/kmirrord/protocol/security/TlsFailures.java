// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.BrokerTlsException;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Converts TLS errors to errors with a remedy. As a handler behind the TLS handler it does so for errors after the handshake: in TLS 1.3 a
 * broker rejects a client certificate only then.
 */
final class TlsFailures extends ChannelInboundHandlerAdapter {

    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private final Peer peer;
    private final boolean ownCertificate;
    private final BooleanSupplier validPeer;

    /**
     * @param ownCertificate whether a client certificate can be presented
     * @param validPeer whether the broker has presented a valid certificate on this connection
     */
    TlsFailures(Peer peer, boolean ownCertificate, BooleanSupplier validPeer) {
        this.peer = peer;
        this.ownCertificate = ownCertificate;
        this.validPeer = validPeer;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
        ctx.fireExceptionCaught(find(SSLException.class, error) == null ? error : explain(error));
    }

    /** The error of a handshake or of an encrypted channel. */
    WireException explain(Throwable error) {
        CertificateCheck.Refused refused = find(CertificateCheck.Refused.class, error);
        if (refused != null) {
            String message = "TLS with " + peer + " failed: " + refused.getMessage();
            return refused.ofBroker() ? new BrokerTlsException(message, error) : unauthenticated(message, error);
        }
        if (find(NotSslRecordException.class, error) != null) {
            return unauthenticated(
                    peer + " does not use TLS: set security.protocol=PLAINTEXT or SASL_PLAINTEXT, or connect to another"
                            + " listener",
                    error);
        }
        SslHandshakeTimeoutException late = find(SslHandshakeTimeoutException.class, error);
        if (late != null) {
            return new WireException(
                    ErrorCategory.RETRY, peer + " did not finish the TLS handshake: " + late.getMessage(), error);
        }
        SSLException ssl = find(SSLException.class, error);
        Matcher alert = ALERT.matcher(ssl == null ? "" : String.valueOf(ssl.getMessage()));
        if (alert.find()) {
            return ofAlert(alert.group(1), error);
        }
        return new WireException(
                ErrorCategory.RETRY,
                "the TLS connection to " + peer + " was lost"
                        + (error.getMessage() == null ? "" : " (" + error.getMessage() + ")")
                        + ". If this happens on every attempt, the listener may use plaintext: check security.protocol",
                error);
    }

    private WireException ofAlert(String alert, Throwable error) {
        String refusal = peer + " rejected the TLS connection (alert " + alert + "): ";
        // In TLS 1.2, Java 25 sends this alert for a missing client certificate. The broker's certificate shows that
        // the version and the cipher suite were already negotiated.
        if (alert.equals("handshake_failure") && validPeer.getAsBoolean()) {
            return ofClientCertificate(refusal, error);
        }
        return switch (alert) {
            case "bad_certificate",
                    "certificate_required",
                    "certificate_unknown",
                    "certificate_expired",
                    "certificate_revoked",
                    "unsupported_certificate",
                    "unknown_ca",
                    "access_denied" -> ofClientCertificate(refusal, error);
            case "handshake_failure", "protocol_version", "insufficient_security" ->
                unauthenticated(
                        refusal
                                + "no TLS version or cipher suite in common; check ssl.enabled.protocols and ssl.cipher.suites",
                        error);
            default -> new WireException(ErrorCategory.RETRY, refusal + "check the broker's log", error);
        };
    }

    private WireException ofClientCertificate(String refusal, Throwable error) {
        String remedy = ownCertificate
                ? "the client certificate in ssl.keystore.location has expired, or the broker does not trust its authority"
                : "it requires a client certificate; set ssl.keystore.location";
        return new BrokerTlsException(refusal + remedy, error);
    }

    private static WireException unauthenticated(String message, Throwable error) {
        return new WireException(ErrorCategory.UNAUTHENTICATED, message, error);
    }

    private static <T extends Throwable> @Nullable T find(Class<T> type, Throwable error) {
        for (Throwable next = error; next != null; next = next.getCause()) {
            if (type.isInstance(next)) {
                return type.cast(next);
            }
        }
        return null;
    }
}
