// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Principal;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.kerberos.KerberosClientCallbackHandler;
import org.apache.kafka.common.security.kerberos.KerberosLogin;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of one source: read or fetched when they are first needed, and renewed by the login classes of
 * kafka-clients, which have threads of their own for tokens and tickets. Its methods may block for as long as an
 * authorization server or KDC takes. Thread-safe.
 */
final class SaslLogin {

    private final SecuritySettings settings;
    private final JaasContext jaas;
    private final Class<? extends Login> loginClass;
    private final Class<? extends AuthenticateCallbackHandler> loginHandlerClass;
    private final Class<? extends AuthenticateCallbackHandler> clientHandlerClass;

    /** Guarded by this; null before the first login, and after {@link #forget}. */
    private @Nullable Login login;

    private @Nullable AuthenticateCallbackHandler loginHandler;

    /**
     * @throws IllegalArgumentException if there is no valid {@code sasl.jaas.config}
     */
    SaslLogin(SecuritySettings settings) {
        this.settings = settings;
        this.jaas = jaas(settings);
        boolean kerberos = SaslConfigs.GSSAPI_MECHANISM.equals(settings.mechanism());
        boolean oauth = OAuthBearerLoginModule.OAUTHBEARER_MECHANISM.equals(settings.mechanism());
        this.loginClass = configured(
                SaslConfigs.SASL_LOGIN_CLASS,
                Login.class,
                kerberos ? KerberosLogin.class : oauth ? OAuthBearerRefreshingLogin.class : DefaultLogin.class);
        this.loginHandlerClass = configured(
                SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                AuthenticateCallbackHandler.class,
                oauth
                        ? OAuthBearerUnsecuredLoginCallbackHandler.class
                        : AbstractLogin.DefaultLoginCallbackHandler.class);
        this.clientHandlerClass = configured(
                SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS,
                AuthenticateCallbackHandler.class,
                kerberos
                        ? KerberosClientCallbackHandler.class
                        : oauth ? OAuthBearerSaslClientCallbackHandler.class : SaslClientCallbackHandler.class);
    }

    private static JaasContext jaas(SecuritySettings settings) {
        try {
            return JaasContext.loadClientContext(settings.values());
        } catch (IllegalArgumentException | KafkaException e) {
            throw new IllegalArgumentException(
                    SaslConfigs.SASL_JAAS_CONFIG + " is missing or cannot be used: " + e.getMessage(), e);
        }
    }

    private <T> Class<? extends T> configured(String key, Class<T> type, Class<? extends T> byDefault) {
        return settings.values().get(key) instanceof Class<?> chosen ? chosen.asSubclass(type) : byDefault;
    }

    private synchronized Login login() throws LoginException {
        Login known = login;
        if (known != null) {
            return known;
        }
        AuthenticateCallbackHandler handler = configured(loginHandlerClass);
        Login made = Utils.newInstance(loginClass);
        try {
            made.configure(settings.values(), jaas.name(), jaas.configuration(), handler);
            made.login();
        } catch (LoginException | RuntimeException e) {
            made.close();
            handler.close();
            if (handler instanceof TokenLogin tokens && tokens.outage().isPresent()) {
                throw WireException.withoutIssuer(String.valueOf(e.getMessage()), e);
            }
            throw e;
        }
        login = made;
        loginHandler = handler;
        return made;
    }

    private AuthenticateCallbackHandler configured(Class<? extends AuthenticateCallbackHandler> type) {
        AuthenticateCallbackHandler handler = Utils.newInstance(type);
        handler.configure(settings.values(), settings.mechanism(), jaas.configurationEntries());
        return handler;
    }

    /** A broker would reject a token that expired during an outage of its issuer, which would look like wrong credentials. */
    private synchronized void requireCurrentToken(Subject subject) {
        long expiredForMs = subject.getPrivateCredentials(OAuthBearerToken.class).stream()
                .mapToLong(token -> System.currentTimeMillis() - token.lifetimeMs())
                .min()
                .orElse(-1);
        if (expiredForMs >= 0 && loginHandler instanceof TokenLogin tokens) {
            tokens.delay(expiredForMs).ifPresent(why -> {
                throw WireException.withoutIssuer("the token has expired: " + why, null);
            });
        }
    }

    /** Starts an exchange with a broker. */
    Conversation begin(Peer peer) throws LoginException, SaslException {
        Login known = login();
        Subject subject = known.subject();
        requireCurrentToken(subject);
        boolean kerberos = SaslConfigs.GSSAPI_MECHANISM.equals(settings.mechanism());
        SaslClient client = as(
                subject,
                () -> Sasl.createSaslClient(
                        new String[] {settings.mechanism()},
                        kerberos ? principal(subject) : null,
                        known.serviceName(),
                        kerberos
                                ? named(peer.advertised().host())
                                : peer.advertised().host(),
                        settings.values(),
                        configured(clientHandlerClass)));
        if (client == null) {
            throw new SaslException("sasl.mechanism " + settings.mechanism()
                    + " is not supported; accepted: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, GSSAPI");
        }
        return new Conversation(client, subject);
    }

    /** One exchange, with the credentials that were valid when it started. Not thread-safe. */
    record Conversation(SaslClient client, Subject subject) {

        /** Returns the response to a challenge; null when there is nothing more to send. */
        byte @Nullable [] answer(byte[] challenge) throws SaslException {
            return as(subject, () -> client.evaluateChallenge(challenge));
        }

        /** Returns the user name, for messages; null if only the broker knows it. */
        @Nullable
        String user() {
            return Stream.of(
                            subject.getPublicCredentials(String.class).stream(),
                            subject.getPrivateCredentials(OAuthBearerToken.class).stream()
                                    .map(OAuthBearerToken::principalName),
                            subject.getPrincipals().stream().map(Principal::getName))
                    .flatMap(names -> names)
                    .findFirst()
                    .orElse(null);
        }
    }

    /** The name of a host that is known by its address: principals of brokers hold names, and kafka-clients look them up too. */
    private static String named(String host) throws SaslException {
        if (!NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host)) {
            return host;
        }
        try {
            return InetAddress.getByName(host).getHostName();
        } catch (UnknownHostException e) {
            throw new SaslException("no name for " + host, e);
        }
    }

    private static @Nullable String principal(Subject subject) {
        List<Principal> principals = List.copyOf(subject.getPrincipals());
        return principals.isEmpty() ? null : principals.get(0).getName();
    }

    private static <T> T as(Subject subject, Callable<T> action) throws SaslException {
        try {
            return SecurityManagerCompatibility.get().callAs(subject, action);
        } catch (CompletionException e) {
            if (e.getCause() instanceof SaslException sasl) {
                throw sasl;
            }
            throw new SaslException("unexpected error: " + e.getCause(), e.getCause());
        }
    }

    /** Ends the login; the next exchange reads or fetches the credentials again. */
    synchronized void forget() {
        Login known = login;
        AuthenticateCallbackHandler handler = loginHandler;
        login = null;
        loginHandler = null;
        if (known != null) {
            known.close();
        }
        if (handler != null) {
            handler.close();
        }
    }
}
