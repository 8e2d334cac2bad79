// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.token;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.protocol.security.TokenLogin;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ClientCredentialsRequestFormatterFactory;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ConfigurationUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.HttpJwtRetriever;
import org.apache.kafka.common.security.oauthbearer.internals.secured.HttpRequestFormatter;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JaasOptionsUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.Retry;
import org.apache.kafka.common.security.oauthbearer.internals.secured.UnretryableException;
import org.jspecify.annotations.Nullable;

/** Requests tokens with client credentials. Kafka's own retriever discards {@code expires_in}, which an opaque token needs. */
public final class EndpointTokens extends TokenLogin {
    /**
     * The JAAS option that says whether the client id and secret are form-encoded. RFC 6749, section 2.3.1, requires it, but
     * some servers do not decode them. Without the option, the other form is tried when one is rejected.
     */
    public static final String ENCODED_OPTION = "formEncoded";

    /** The JAAS option with the request's {@code audience} parameter, which Kafka's own request lacks. */
    public static final String AUDIENCE_OPTION = "audience";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MS = 10_000;
    /** For a response without {@code expires_in}. Kafka's login refreshes five minutes earlier. */
    private static final long ASSUMED_SECONDS = 600;

    /** The different forms of the request; the one that was last accepted comes first. */
    private final List<HttpRequestFormatter> requests = new ArrayList<>();

    private @Nullable SSLSocketFactory tls;
    private String moreParameters = "";

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        super.configure(configs, mechanism, entries);
        JaasOptionsUtils options = new JaasOptionsUtils(mechanism, entries);
        Object chosen = JaasOptionsUtils.getOptions(mechanism, entries).get(ENCODED_OPTION);
        Object audience = JaasOptionsUtils.getOptions(mechanism, entries).get(AUDIENCE_OPTION);
        moreParameters =
                audience == null ? "" : "&audience=" + URLEncoder.encode(audience.toString(), StandardCharsets.UTF_8);
        requests.clear();
        for (boolean encoded : chosen == null ? List.of(false, true) : List.of(chosen.equals("true"))) {
            Map<String, Object> settings = new HashMap<>(configs);
            settings.put(SaslConfigs.SASL_OAUTHBEARER_HEADER_URLENCODE, encoded);
            HttpRequestFormatter request = ClientCredentialsRequestFormatterFactory.create(
                    new ConfigurationUtils(settings, mechanism), options);
            if (requests.isEmpty() || !requests.get(0).formatHeaders().equals(request.formatHeaders())) {
                requests.add(request);
            }
        }
        tls = origin().startsWith("https://") ? options.createSSLSocketFactory() : null;
    }

    @Override
    protected OAuthBearerToken token() throws IOException {
        long requestedMs = System.currentTimeMillis();
        try {
            Retry<String> retry = new Retry<>(
                    SaslConfigs.DEFAULT_SASL_LOGIN_RETRY_BACKOFF_MS,
                    SaslConfigs.DEFAULT_SASL_LOGIN_RETRY_BACKOFF_MAX_MS);
            return parse(retry.execute(this::post), requestedMs);
        } catch (ExecutionException e) {
            throw new IOException(e);
        }
    }

    private String post() throws ExecutionException {
        try {
            return post(requests.get(0));
        } catch (UnretryableException rejected) {
            if (requests.size() == 1) {
                throw rejected;
            }
            String response = post(requests.get(1));
            Collections.reverse(requests);
            return response;
        }
    }

    private String post(HttpRequestFormatter format) throws ExecutionException {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(origin()).toURL().openConnection();
            try {
                if (connection instanceof HttpsURLConnection https) {
                    https.setSSLSocketFactory(tls);
                }
                return HttpJwtRetriever.post(
                        connection,
                        format.formatHeaders(),
                        format.formatBody() + moreParameters,
                        TIMEOUT_MS,
                        TIMEOUT_MS);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            throw new ExecutionException(e);
        }
    }

    @SuppressWarnings("UnusedException") // The messages of the parser quote the response.
    static OAuthBearerToken parse(String response, long requestedMs) throws IOException {
        JsonNode json;
        try {
            json = JSON.readTree(response);
        } catch (JsonProcessingException e) {
            throw new IOException("the response is not JSON; check that the URL is a token endpoint");
        }
        String token = json.path("access_token").asText("").strip();
        if (token.isEmpty()) {
            token = json.path("id_token").asText("").strip();
        }
        if (token.isEmpty()) {
            throw new IOException("the response has no access_token; check that the URL is a token endpoint");
        }
        long seconds = Math.min(json.path("expires_in").asLong(), Integer.MAX_VALUE);
        return Tokens.parse(token, requestedMs + TimeUnit.SECONDS.toMillis(seconds > 0 ? seconds : ASSUMED_SECONDS));
    }
}
