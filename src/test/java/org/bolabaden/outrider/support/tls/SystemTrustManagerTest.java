package org.bolabaden.outrider.support.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bolabaden.outrider.blackbox.Pki;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outrider trusts what the host trusts, wherever its distribution keeps that. */
@Tag("slow")
class SystemTrustManagerTest {
    private static final String BUNDLE = "etc/ssl/certs/ca-certificates.crt";

    private static String firm;
    private static String namesake;
    private static X509Certificate shop;
    private static List<X509Certificate> builtIn;

    @TempDir
    Path host;

    private final Map<String, String> environment = new HashMap<>();
    private final SystemTrustManager roots = new SystemTrustManager(() -> SystemCaPaths.of(environment, host));

    @BeforeAll
    static void authorities(@TempDir Path place) throws IOException, GeneralSecurityException {
        Pki pki = new Pki(place.resolve("firm"));
        firm = Files.readString(pki.ca());
        shop = PemFiles.chain(pki.issue("shop").certificate()).getFirst();
        namesake = Files.readString(new Pki(place.resolve("other/firm")).ca());
        TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        jdk.init((KeyStore) null);
        builtIn = List.of(((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers());
    }

    private String write(String file, String text) throws IOException {
        Files.createDirectories(host.resolve(file).getParent());
        return Files.writeString(host.resolve(file), text).toString();
    }

    private boolean trusts(X509Certificate certificate) {
        try {
            roots.checkServerTrusted(new X509Certificate[] {certificate}, "UNKNOWN");
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BUNDLE,
                "etc/pki/tls/certs/ca-bundle.crt",
                "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                "etc/ssl/ca-bundle.pem",
                "etc/ssl/cert.pem",
                "etc/ssl/certs/5ed36f99.0"
            })
    void aRootIsFoundWhereTheDistributionKeepsIt(String file) throws IOException {
        write(file, "# A comment\n" + namesake + firm);

        assertThat(trusts(shop)).isTrue();
    }

    @Test
    void aRootWithTheIssuersNameAndAnotherKeyIsNotEnough() throws IOException {
        write(BUNDLE, namesake);

        assertThat(trusts(shop)).isFalse();
    }

    @Test
    void aChangeOfTheHostsRootsCountsAtOnce() throws IOException {
        write(BUNDLE, namesake);
        assertThat(trusts(shop)).isFalse();

        write(BUNDLE, namesake + firm);
        assertThat(trusts(shop)).isTrue();

        write(BUNDLE, namesake);
        assertThat(trusts(shop)).isFalse();
    }

    @Test
    void theEnvironmentReplacesTheBundleAndTheDirectories() throws IOException {
        write("etc/ssl/cert.pem", firm);
        environment.put("SSL_CERT_FILE", write("own/bundle.pem", namesake));
        assertThat(trusts(shop)).isFalse();

        write("more/firm.pem", firm);
        environment.put("SSL_CERT_DIR", host.resolve("absent") + ":" + host.resolve("more"));
        assertThat(trusts(shop)).isTrue();
    }

    @Test
    void damagedBlocksAndDanglingLinksCostNoOtherRoot() throws IOException {
        write(
                BUNDLE,
                firm.substring(0, 200) + "\n" + PemFiles.block("CERTIFICATE", new byte[] {0x30, -124, -1}) + firm);
        Files.createSymbolicLink(host.resolve("etc/ssl/certs/gone.pem"), Path.of("nowhere"));

        assertThat(trusts(shop)).isTrue();
    }

    @Test
    void theBuiltInRootsCountOnlyWhereTheHostHasNoneAndNamesNone() throws IOException {
        assertThat(trusts(builtIn.getFirst())).isTrue();

        write(BUNDLE, firm);
        assertThat(trusts(builtIn.getFirst())).isFalse();

        environment.put("SSL_CERT_FILE", host.resolve("absent").toString());
        environment.put("SSL_CERT_DIR", host.resolve("absent").toString());
        assertThatThrownBy(() -> roots.checkServerTrusted(new X509Certificate[] {builtIn.getFirst()}, "UNKNOWN"))
                .hasMessage("no CA that this host trusts has signed the certificate")
                .hasCauseInstanceOf(CertPathBuilderException.class);
    }

    @Test
    void theSubjectOfEveryPublicRootIsRead() throws CertificateException {
        for (X509Certificate root : builtIn) {
            assertThat(CertificateSubject.of(root.getEncoded())).contains(root.getSubjectX500Principal());
        }
    }
}
