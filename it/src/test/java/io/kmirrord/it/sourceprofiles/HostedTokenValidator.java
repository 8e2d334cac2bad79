// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;

/**
 * Validates opaque tokens and Amazon MSK's tokens in a broker. Its directory has a file for each valid opaque token or access key
 * id, which contains the expiry in epoch milliseconds. It appends each accepted name to the file {@link #ACCEPTED}.
 */
public final class HostedTokenValidator implements AuthenticateCallbackHandler {
    static final String ACCEPTED = "accepted";
    static final String OPAQUE = "opaque-";
    static final String REGION = "eu-west-1";
    static final String SECRET = "secret/of+";
    static final String SESSION = "session/of+=";

    private static volatile Path dir = Path.of("");

    /** Loading the class as an agent adds it to the broker's class path. */
    public static void premain(String directory) {
        dir = Path.of(directory);
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        // The agent's argument is the only setting.
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        if (!(callbacks[0] instanceof OAuthBearerValidatorCallback callback)) {
            throw new UnsupportedCallbackException(callbacks[0]);
        }
        String token = callback.tokenValue();
        String name = token.startsWith(OPAQUE) ? token : signer(token);
        long expiresMs = Files.exists(dir.resolve(name)) ? Long.parseLong(Files.readString(dir.resolve(name))) : 0;
        if (expiresMs <= System.currentTimeMillis()) {
            callback.error("invalid_token", null, null);
            return;
        }
        Files.writeString(dir.resolve(ACCEPTED), name + "\n", StandardOpenOption.APPEND);
        callback.token(new BasicOAuthBearerToken(token, Set.of(), expiresMs, "mirror", null));
    }

    /** Returns the access key id if the signature and the session token belong to it. */
    private static String signer(String token) throws IOException {
        URI url = URI.create(new String(Base64.getUrlDecoder().decode(token), UTF_8));
        Map<String, String> values = new HashMap<>();
        Set<String> signed = new TreeSet<>();
        for (String parameter : url.getRawQuery().split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            values.put(pair[0], URLDecoder.decode(pair[1], UTF_8));
            if (!Set.of("X-Amz-Signature", "User-Agent").contains(pair[0])) {
                signed.add(parameter);
            }
        }
        String id = String.valueOf(values.get("X-Amz-Credential")).split("/", 2)[0];
        String time = String.valueOf(values.get("X-Amz-Date"));
        String scope = time.substring(0, 8) + "/" + REGION + "/kafka-cluster/aws4_request";
        try {
            String request =
                    "GET\n/\n" + String.join("&", signed) + "\nhost:" + url.getHost() + "\n\nhost\n" + sha256("");
            List<String> inputs = new ArrayList<>(List.of(scope.split("/", -1)));
            inputs.add("AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + sha256(request));
            byte[] state = ("AWS4" + SECRET + id).getBytes(UTF_8);
            for (String input : inputs) {
                Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(state, "HmacSHA256"));
                state = mac.doFinal(input.getBytes(UTF_8));
            }
            boolean valid = HexFormat.of().formatHex(state).equals(values.get("X-Amz-Signature"))
                    && (SESSION + id).equals(values.get("X-Amz-Security-Token"));
            return valid ? id : "forged";
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static String sha256(String text) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
