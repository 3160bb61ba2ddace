package org.bolabaden.outrider.core.health.probe;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** An authority of the tests' own and certificates by it, good and bad, made by the JDK's keytool. */
public final class TestingCertificates {
    private static final String PASSWORD = "changeit";

    // Once for all tests of a process.
    private final KeyStore all = Made.ALL;

    private static final class Made {
        private static final KeyStore ALL = make();

        private static KeyStore make() {
            try {
                Path directory = Files.createTempDirectory("keys");
                Path file = directory.resolve("keys.p12");
                generate(file, "ca", List.of("-ext", "bc:c", "-validity", "30"));
                generate(file, "good", signed("dns:localhost,ip:127.0.0.1", "-1d"));
                generate(file, "elsewhere", signed("dns:elsewhere.example", "-1d"));
                generate(file, "expired", signed("dns:localhost", "-10d"));
                generate(file, "early", signed("dns:localhost", "+2d"));
                generate(file, "stranger", List.of("-ext", "san=dns:localhost", "-validity", "5"));
                KeyStore all = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
                Files.delete(file);
                Files.delete(directory);
                return all;
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }
    }

    /** What a server needs to show that certificate. */
    public SSLContext server(String alias) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys(alias), null, null);
        return context;
    }

    /** The certificate with its key. */
    public KeyManager[] keys(String alias) throws Exception {
        KeyStore one = KeyStore.getInstance("PKCS12");
        one.load(null, null);
        one.setKeyEntry(
                alias,
                all.getKey(alias, PASSWORD.toCharArray()),
                PASSWORD.toCharArray(),
                all.getCertificateChain(alias));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(one, PASSWORD.toCharArray());
        return keys.getKeyManagers();
    }

    /** Returns a context that trusts only the test authority. */
    public SSLContext trust() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority(), null);
        return context;
    }

    private TrustManager[] authority() throws Exception {
        KeyStore authority = KeyStore.getInstance("PKCS12");
        authority.load(null, null);
        authority.setCertificateEntry("ca", all.getCertificate("ca"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authority);
        return trust.getTrustManagers();
    }

    /** The certificates of these aliases as a PEM file. */
    public String pem(String... aliases) throws Exception {
        StringBuilder text = new StringBuilder("# Authorities of a test\n");
        for (String alias : aliases) {
            text.append(block("CERTIFICATE", all.getCertificate(alias).getEncoded()));
        }
        return text.toString();
    }

    /** Accepts no connection from a client that the authority has not signed. */
    public SSLContext serverForSignedClients(String alias) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys(alias), authority(), null);
        return context;
    }

    /** The private key of that alias as a PEM file. */
    public String key(String alias) throws Exception {
        return block("PRIVATE KEY", all.getKey(alias, PASSWORD.toCharArray()).getEncoded());
    }

    public static String block(String kind, byte[] content) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
    }

    private static List<String> signed(String names, String start) {
        return List.of("-signer", "ca", "-ext", "san=" + names, "-startdate", start, "-validity", "5");
    }

    private static void generate(Path file, String alias, List<String> options) throws Exception {
        List<String> all = new ArrayList<>(List.of("-dname", "CN=" + alias));
        all.addAll(options);
        Keytool.makeKeys(file, PASSWORD, alias, all.toArray(String[]::new));
    }

    /** Starts a server that shows this certificate, and answers 200. */
    public TestingHttpServer showing(String certificate) throws Exception {
        return TestingHttpServer.overTls(server(certificate), TestingHttpServer.status(200, "ok"));
    }
}
