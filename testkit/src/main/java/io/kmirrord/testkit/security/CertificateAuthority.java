// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Issues certificates for clusters of this machine, with keytool of the JDK that runs this. Files are written below one
 * folder; a name that is issued again replaces its files in one step. Thread-safe.
 */
public final class CertificateAuthority {
    /** The password of every store that this class writes. It protects nothing: the files are for tests and the demo. */
    public static final String PASSWORD = "changeit";

    private static final String ALIAS = "ca";
    private static final Duration LONG = Duration.ofDays(3650);

    private final Path dir;
    private final Path store;

    private CertificateAuthority(Path dir) {
        this.dir = dir.toAbsolutePath();
        this.store = this.dir.resolve("authority.p12");
    }

    /** Creates an authority in {@code dir}, which is created if absent. */
    public static CertificateAuthority create(Path dir) {
        CertificateAuthority authority = new CertificateAuthority(dir);
        try {
            Files.createDirectories(authority.dir);
            Files.deleteIfExists(authority.store);
            authority.generate(ALIAS, "-dname", "CN=kmirrord test authority", "-ext", "bc:c", "-validity", "3650");
            KeyStore trusted = empty();
            Certificate root = authority.read(authority.store).getCertificate(ALIAS);
            trusted.setCertificateEntry(ALIAS, root);
            authority.write(trusted, authority.trustStore());
            // Independent of the umask: the daemon rejects a trust store that its group can write.
            authority.replace(
                    authority.trustPem(), pem("CERTIFICATE", root.getEncoded()).getBytes(StandardCharsets.US_ASCII));
            return authority;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no certificate authority in " + dir, e);
        }
    }

    /** Returns a PKCS12 store that trusts the certificates of this authority. */
    public Path trustStore() {
        return dir.resolve("trust.p12");
    }

    /** The same as text, as {@code ssl.truststore.type=PEM} reads it. */
    public Path trustPem() {
        return dir.resolve("trust.pem");
    }

    /**
     * Issues a certificate that is valid for ten years.
     *
     * @param name its common name, and the name of its files
     * @param subjectNames as keytool writes them: {@code dns:localhost}, {@code ip:127.0.0.1}
     */
    public IssuedCertificate issue(String name, String... subjectNames) {
        return issue(name, "CN=" + name, null, LONG, subjectNames);
    }

    /**
     * Issues a client certificate that is valid for ten years.
     *
     * @param name of its files
     * @param subject a distinguished name as in RFC 2253
     */
    public IssuedCertificate issueTo(String name, String subject) {
        // Escaped, because the encoding of a command line depends on the locale.
        StringBuilder ascii = new StringBuilder();
        for (byte next : subject.getBytes(StandardCharsets.UTF_8)) {
            ascii.append(next < 0 ? "\\%02X".formatted(next) : Character.toString(next));
        }
        return issue(name, ascii.toString(), null, LONG);
    }

    /** Issues a certificate that expired yesterday. */
    public IssuedCertificate issueExpired(String name, String... subjectNames) {
        return issue(name, "CN=" + name, "-3d", Duration.ofDays(2), subjectNames);
    }

    private synchronized IssuedCertificate issue(
            String name, String subject, @Nullable String start, Duration validity, String... subjectNames) {
        List<String> options = new ArrayList<>(
                List.of("-dname", subject, "-signer", ALIAS, "-validity", String.valueOf(validity.toDays())));
        if (subjectNames.length > 0) {
            options.addAll(List.of("-ext", "san=" + String.join(",", subjectNames)));
        }
        if (start != null) {
            options.addAll(List.of("-startdate", start));
        }
        try {
            KeyStore known = read(store);
            if (known.containsAlias(name)) {
                known.deleteEntry(name);
                write(known, store);
            }
            generate(name, options.toArray(new String[0]));
            KeyStore all = read(store);
            Key key = all.getKey(name, PASSWORD.toCharArray());
            Certificate[] chain = all.getCertificateChain(name);
            KeyStore own = empty();
            own.setKeyEntry(name, key, PASSWORD.toCharArray(), chain);
            IssuedCertificate issued = new IssuedCertificate(dir.resolve(name + ".p12"), dir.resolve(name + ".pem"));
            write(own, issued.keyStore());
            StringBuilder text = new StringBuilder(pem("PRIVATE KEY", key.getEncoded()));
            for (Certificate certificate : chain) {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
            replace(issued.pem(), text.toString().getBytes(StandardCharsets.US_ASCII));
            return issued;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no certificate for " + name, e);
        }
    }

    private void generate(String alias, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                alias,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD));
        command.addAll(List.of(options));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (keytool.waitFor() != 0) {
                throw new IllegalStateException("keytool failed: " + output);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while keytool ran", e);
        }
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore made = KeyStore.getInstance("PKCS12");
        made.load(null, null);
        return made;
    }

    private KeyStore read(Path file) throws GeneralSecurityException, IOException {
        KeyStore read = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            read.load(in, PASSWORD.toCharArray());
        }
        return read;
    }

    private void write(KeyStore content, Path file) throws GeneralSecurityException, IOException {
        Path next = Files.createTempFile(dir, "store", ".tmp");
        try (OutputStream out = Files.newOutputStream(next)) {
            content.store(out, PASSWORD.toCharArray());
        }
        Files.move(next, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    private void replace(Path file, byte[] content) throws IOException {
        Path next = Files.createTempFile(dir, "text", ".tmp");
        Files.write(next, content);
        Files.move(next, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    private static String pem(String type, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
    }
}
