// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** Signs tokens (JWT with RS256) for users, as an authorization server does. Thread-safe. */
public final class TokenAuthority {
    /** The audience of the tokens: {@code sasl.oauthbearer.expected.audience} of brokers. */
    public static final String AUDIENCE = "kafka";

    /** The issuer of the tokens: {@code sasl.oauthbearer.expected.issuer} of brokers. */
    public static final String ISSUER = "https://login.example.com";

    private static final String KEY_ID = "test";
    private static final int KEY_BITS = 2_048;

    private final KeyPair keys;
    private final Path keySet;

    private TokenAuthority(KeyPair keys, Path keySet) {
        this.keys = keys;
        this.keySet = keySet;
    }

    /**
     * Generates a key, and writes its public half as a key set (JWKS), with which brokers check tokens.
     *
     * @param keySet file to write; its folder must exist
     */
    public static TokenAuthority create(Path keySet) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            KeyPair keys = generator.generateKeyPair();
            RSAPublicKey key = (RSAPublicKey) keys.getPublic();
            String text =
                    "{\"keys\":[{\"kty\":\"RSA\",\"use\":\"sig\",\"alg\":\"RS256\",\"kid\":\"" + KEY_ID + "\",\"n\":\""
                            + base64(key.getModulus()) + "\",\"e\":\"" + base64(key.getPublicExponent()) + "\"}]}";
            return new TokenAuthority(keys, Files.writeString(keySet.toAbsolutePath(), text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has RSA", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the URL of the key set, for {@code sasl.oauthbearer.jwks.endpoint.url} of brokers. */
    public String keySetUrl() {
        return keySet.toUri().toString();
    }

    /**
     * Signs a token.
     *
     * @param lifetime from now on; negative for one that has expired
     */
    public String token(String user, Duration lifetime) {
        Instant end = Instant.now().plus(lifetime);
        Instant start = lifetime.isNegative() ? end.minus(Duration.ofHours(1)) : Instant.now();
        String signed = base64("{\"alg\":\"RS256\",\"kid\":\"" + KEY_ID + "\"}") + "."
                + base64("{\"sub\":\"" + user + "\",\"aud\":\"" + AUDIENCE + "\",\"iss\":\"" + ISSUER + "\",\"iat\":"
                        + start.getEpochSecond() + ",\"exp\":" + end.getEpochSecond() + "}");
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed.getBytes(StandardCharsets.US_ASCII));
            return signed + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a token cannot be signed", e);
        }
    }

    private static String base64(String text) {
        return base64(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Without the byte that only holds the sign. */
    private static String base64(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return base64(bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
    }
}
