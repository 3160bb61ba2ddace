package org.bolabaden.outrider.support.tls;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies a certificate's names as browsers do. The JDK refuses every host name that has an underscore, and they do
 * not.
 */
public final class BrowserStyleHostnameVerifier implements X509TrustManager {

    private static final Integer DNS_NAME = 2;

    private final X509TrustManager cas;
    private final String host;

    private BrowserStyleHostnameVerifier(X509TrustManager cas, String host) {
        this.cas = cas;
        this.host = host;
    }

    /** Returns trust managers that accept what the given ones accept, if it is for that host. */
    public static TrustManager[] verifying(String host, TrustManager[] cas) {
        return new TrustManager[] {new BrowserStyleHostnameVerifier((X509TrustManager) cas[0], host)};
    }

    /**
     * Returns true if the certificate covers the host. As in browsers, the common name is ignored and * is one label.
     */
    public static boolean covers(X509Certificate leaf, String host) {
        String wildcard = host.indexOf('.') < 0 ? "*" : "*" + host.substring(host.indexOf('.'));
        try {
            return Stream.ofNullable(leaf.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> DNS_NAME.equals(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
        } catch (CertificateParsingException broken) {
            return false;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        cas.checkServerTrusted(chain, type);
        if (!covers(chain[0], host)) {
            throw new CertificateException("the certificate is not for " + host);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("only servers are verified");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return cas.getAcceptedIssuers();
    }

    /** Returns the name to ask a server for. The JDK's {@code SNIHostName} cannot hold an underscore. */
    public static SNIServerName serverName(String host) {
        byte[] ascii = host.getBytes(StandardCharsets.US_ASCII);
        return host.contains("_")
                ? new SNIServerName(StandardConstants.SNI_HOST_NAME, ascii) {}
                : new SNIHostName(ascii);
    }
}
