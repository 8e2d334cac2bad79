// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/** Identifies the setting that prevents a client from authenticating. Pure. */
final class LoginProblems {
    private LoginProblems() {}

    static CliException of(AuthenticationException refused) {
        if (refused instanceof SslAuthenticationException) {
            var why = String.valueOf(ClientErrors.root(refused).getMessage());
            return CliError.LOGIN_REFUSED.withRemedy(remedyOfTls(why), "TLS: " + why);
        }
        var why = String.valueOf(refused.getMessage());
        if (Problems.isConnectionLimit(refused)) {
            return CliError.UNREACHABLE.withRemedy("retry: the cluster limits the rate of new connections", why);
        }
        if (refused instanceof UnsupportedSaslMechanismException) {
            return CliError.LOGIN_REFUSED.withRemedy("correct sasl.mechanism in {--command-config}", why);
        }
        if (refused instanceof IllegalSaslStateException) {
            return CliError.LOGIN_REFUSED.withRemedy(
                    "correct security.protocol in {--command-config}: the listener does not appear to use SASL", why);
        }
        // The rejections of Kafka's token validator and of Strimzi's.
        if (why.contains("invalid_token") || why.contains("(ErrId: ")) {
            return CliError.LOGIN_REFUSED.withRemedy(
                    "check that the token endpoint in {--command-config} responds, that the brokers accept its issuer and"
                            + " audience, and that the clocks agree",
                    why);
        }
        return CliError.LOGIN_REFUSED.with(why);
    }

    /** The JDK has no public exception types that distinguish these causes. */
    private static String remedyOfTls(String why) {
        if (why.contains("certification path") || why.contains("trustAnchors")) {
            return "correct ssl.truststore.location in {--command-config}: the truststore must contain the CA that issued the brokers'"
                    + " certificates";
        }
        if (why.contains("subject alternative") || why.contains("No name matching")) {
            return "connect to the brokers with a host name that their certificates contain";
        }
        if (why.contains("No appropriate protocol")) {
            return "correct ssl.enabled.protocols and ssl.cipher.suites in {--command-config}: this Java has disabled all of them";
        }
        return "correct ssl.keystore.location and ssl.truststore.location in {--command-config}";
    }
}
