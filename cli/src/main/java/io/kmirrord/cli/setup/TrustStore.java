// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.io.CliError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;

/** Extracts the certificates of a trust store. The store itself is never copied, because it can also be the key store. Stateless. */
final class TrustStore {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]++)-----END CERTIFICATE-----");

    private TrustStore() {}

    /**
     * Returns the trusted certificates as PEM text; empty if the client uses those of the JVM.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_CLIENT_CONFIG
     */
    static String pem(AbstractConfig config) {
        Password inline = config.getPassword(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
        String location = config.getString(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        if (inline == null && location == null) {
            return "";
        }
        String origin = inline == null ? "the trust store " + location : SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
        try {
            List<byte[]> certificates = inline == null ? ofFile(Path.of(location), config) : ofText(inline.value());
            if (certificates.isEmpty()) {
                throw CliError.BAD_CLIENT_CONFIG.with(origin + " has no trusted certificate");
            }
            return certificates.stream()
                    .map(bytes -> "-----BEGIN CERTIFICATE-----\n"
                            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes)
                            + "\n-----END CERTIFICATE-----\n")
                    .collect(Collectors.joining());
        } catch (IOException | GeneralSecurityException e) {
            throw CliError.BAD_CLIENT_CONFIG.with("cannot read " + origin + ": " + e);
        }
    }

    private static List<byte[]> ofFile(Path file, AbstractConfig config) throws IOException, GeneralSecurityException {
        String type = config.getString(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG);
        if (type.equalsIgnoreCase("PEM")) {
            return ofText(OperatorFiles.text(file));
        }
        Password password = config.getPassword(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG);
        KeyStore store = KeyStore.getInstance(type);
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, password == null ? null : password.value().toCharArray());
        }
        List<byte[]> certificates = new ArrayList<>();
        List<String> aliases = Collections.list(store.aliases());
        for (String alias : new TreeSet<>(aliases)) {
            // Java also trusts the certificate of a key, which matters if that is a self-signed broker's.
            if (store.isCertificateEntry(alias) || (aliases.size() == 1 && store.getCertificate(alias) != null)) {
                certificates.add(store.getCertificate(alias).getEncoded());
            }
        }
        return certificates;
    }

    private static List<byte[]> ofText(String text) {
        return CERTIFICATE
                .matcher(text)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
    }
}
