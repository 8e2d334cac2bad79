// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Classifies the keys of an ordinary {@code client.properties}. Compares names as text and never loads a class. Pure. */
final class ClientKeys {
    /** The treatment of a key in a profile. */
    enum Use {
        /** The profile reads it, or reports it as unknown. */
        READ,
        /** It has no effect on who is trusted or how the daemon authenticates. */
        IGNORED,
        /** It affects security and the daemon cannot honour it. */
        REJECTED
    }

    static final String IDLE = "connections.max.idle.ms";

    /** At least a second. Other values, such as Kafka's -1, are ignored rather than rejected, because existing profiles can have them. */
    private static final Pattern IDLE_MS = Pattern.compile("[1-9][0-9]{3,11}");

    static final String HOSTNAMES = "ssl.endpoint.identification.algorithm";
    private static final String HANDLER = "sasl.login.callback.handler.class";
    private static final String PROVIDERS = "config.providers";

    private static final Set<String> KAFKA = Stream.of(
                    AdminClientConfig.configNames(), ConsumerConfig.configNames(), ProducerConfig.configNames())
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());
    private static final Map<String, Object> DEFAULTS =
            new ConfigDef().withClientSslSupport().withClientSaslSupport().defaultValues();
    private static final Set<String> PROFILE = Stream.of(
                    List.of(
                            "bootstrap.servers",
                            "security.protocol",
                            "sasl.mechanism",
                            JaasOptions.KEY,
                            TlsKeys.PROTOCOL),
                    TlsKeys.ALL,
                    TlsKeys.PEM,
                    SaslKeys.MECHANISMS.values().stream().flatMap(List::stream).toList())
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableSet());

    private static final Pattern SECURITY = Pattern.compile("(ssl|sasl|security)\\..*");
    private static final Pattern LOGIN_TUNING = Pattern.compile(
            "sasl\\.login\\.(refresh|retry|connect|read)\\..*|sasl\\.kerberos\\.(ticket\\.renew\\..*|min\\.time\\..*)");
    /** Schema Registry clients and removed client settings, which share the file with Kafka's. */
    private static final Pattern OTHER_CLIENTS =
            Pattern.compile("(schema\\.registry|basic\\.auth|bearer\\.auth)\\..*|auto\\.include\\.jmx\\.reporter");

    private static final Pattern STANDARD_HANDLER = Pattern.compile(
            "org\\.apache\\.kafka\\.common\\.security\\.oauthbearer\\.(secured\\.)?OAuthBearerLoginCallbackHandler"
                    + "|io\\.strimzi\\.kafka\\.oauth\\.client\\.JaasClientOauthLoginCallbackHandler");

    private ClientKeys() {}

    static Use use(String key, String value) {
        if (PROFILE.contains(key) || (key.equals(IDLE) && IDLE_MS.matcher(value).matches())) {
            return Use.READ;
        } else if (key.startsWith(PROVIDERS)) {
            return value.isEmpty() ? Use.IGNORED : Use.REJECTED;
        } else if (!KAFKA.contains(key)) {
            return OTHER_CLIENTS.matcher(key).matches() ? Use.IGNORED : Use.READ;
        }
        return !SECURITY.matcher(key).matches() || LOGIN_TUNING.matcher(key).matches() || changesNothing(key, value)
                ? Use.IGNORED
                : Use.REJECTED;
    }

    private static boolean changesNothing(String key, String value) {
        Object standard = DEFAULTS.get(key);
        if (standard == null) {
            return value.isEmpty()
                    || (key.equals(HANDLER) && STANDARD_HANDLER.matcher(value).matches());
        }
        return value.equalsIgnoreCase(standard instanceof Class<?> type ? type.getName() : standard.toString());
    }

    /** Returns why a key is rejected and what to do, without its value. */
    static String rejection(String key) {
        if (key.equals(HOSTNAMES)) {
            return key
                    + " must be https: the daemon always verifies broker host names, unless " + TlsKeys.UNVERIFIED
                    + "=true; remove the line, and ensure that each broker certificate contains the advertised host name";
        } else if (key.startsWith(PROVIDERS)) {
            return key
                    + " is not supported: the daemon loads no class that a profile names; remove the line, and replace each"
                    + " ${...} reference with its value or with a key such as sasl.password.file";
        }
        return key + " is not supported"
                + (key.endsWith(".class") || key.endsWith(".providers")
                        ? ": the daemon loads no class that a profile names"
                        : ", and is not ignored because it affects security")
                + "; remove the line, or see docs/reference/settings.md for the supported authentication methods";
    }
}
