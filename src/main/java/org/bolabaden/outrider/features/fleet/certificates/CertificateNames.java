package org.bolabaden.outrider.features.fleet.certificates;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The names of one certificate. The fleet holds one certificate for each such set.
 *
 * @param names host names, perhaps with {@code *.} before them; in lower case, sorted, at least one
 */
public record CertificateNames(List<String> names) implements Comparable<CertificateNames> {
    private static final String WILD = "*.";
    private static final int SHOWN = 100;
    private static final Integer DNS_NAME = 2;

    public CertificateNames {
        names = names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("a certificate needs at least one host name");
        }
        for (String name : names) {
            if (!isName(name)) {
                throw new IllegalArgumentException("not a host name: '" + PrintableText.escaped(name, SHOWN) + "'");
            }
        }
    }

    public static CertificateNames of(String... names) {
        return new CertificateNames(List.of(names));
    }

    public static CertificateNames of(Collection<String> names) {
        return new CertificateNames(List.copyOf(names));
    }

    /** Returns the host names of a certificate, or empty if it has none. */
    public static Optional<CertificateNames> in(X509Certificate certificate) {
        try {
            return Optional.of(require(certificate));
        } catch (UnusableCertificateException nameless) {
            return Optional.empty();
        }
    }

    /** Returns the host names that the certificate is for. Clients ignore the common name. */
    public static CertificateNames require(X509Certificate leaf) throws UnusableCertificateException {
        try {
            Collection<List<?>> all = Objects.requireNonNullElse(leaf.getSubjectAlternativeNames(), List.of());
            List<String> names = all.stream()
                    .filter(name -> DNS_NAME.equals(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(CertificateNames::isName)
                    .toList();
            if (names.isEmpty()) {
                throw new UnusableCertificateException(
                        "the certificate has no host name in its subjectAltName; issue it with one");
            }
            return new CertificateNames(names);
        } catch (CertificateParsingException broken) {
            throw new UnusableCertificateException("the certificate's subjectAltName cannot be read; issue it anew");
        }
    }

    /** Returns whether the text is a host name or wildcard that a certificate can have. */
    public static boolean isName(String text) {
        String host = text.startsWith(WILD) ? text.substring(WILD.length()) : text;
        return HostName.isValid(host) && !HostName.isAddress(host);
    }

    /** Whether a client accepts the certificate for that host. A wildcard stands for exactly one label. */
    public boolean covers(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        int dot = name.indexOf('.');
        return names.contains(name) || (dot > 0 && names.contains(WILD + name.substring(dot + 1)));
    }

    @Override
    public int compareTo(CertificateNames other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return String.join(", ", names);
    }
}
