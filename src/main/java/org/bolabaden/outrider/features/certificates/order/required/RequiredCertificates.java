package org.bolabaden.outrider.features.certificates.order.required;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * Decides which certificates are needed to cover the served names.
 *
 * <p>In the zone of {@code dns:}, the domain and its wildcard are one certificate, and each deeper level, such as
 * {@code *.NODE}, is a separate wildcard. Every other name has a certificate of its own, so that one name that fails
 * holds up no other. A name under a wildcard is listed too: {@code OrderPlannerInput.needed} takes it only if the
 * wildcard fails.
 */
public final class RequiredCertificates {
    // No public CA signs names under these domains (RFC 6761, RFC 6762, RFC 8375, and those that home routers
    // use).
    private static final Pattern PRIVATE =
            Pattern.compile(".*\\.(local|localhost|localdomain|internal|lan|home|corp|arpa|test|example|invalid)");

    private RequiredCertificates() {}

    /**
     * Returns the required sets, sorted by their names.
     *
     * @param publicOnly whether the CA signs only public names
     */
    public static List<RequiredCertificate> of(
            Collection<String> served, NodeName node, Optional<DnsSettings> dns, boolean publicOnly) {
        List<String> domains = dns.map(DnsSettings::domains).orElse(List.of());
        List<String> names = served.stream().filter(CertificateNames::isName).toList();
        Stream<RequiredCertificate> wildcards = Stream.concat(
                        names.stream(), Stream.of("*." + node.value().toLowerCase(Locale.ROOT)))
                .filter(CertificateNames::isName)
                .flatMap(name -> domainOf(name, domains).map(domain -> wildcard(name, domain)).stream())
                .distinct()
                .map(set -> new RequiredCertificate(
                        set, true, !served.contains(set.names().getFirst()), unsignable(set, publicOnly)))
                .filter(set -> !set.optional() || set.canBeProven());
        Stream<RequiredCertificate> others = names.stream()
                .filter(name ->
                        !name.startsWith("*.") || domainOf(name, domains).isEmpty())
                .map(CertificateNames::of)
                .map(set -> new RequiredCertificate(
                        set,
                        dns.isPresent() && RequiredCertificate.hasWildcard(set),
                        false,
                        unsignable(set, publicOnly)));
        return Stream.concat(wildcards, others)
                .sorted(Comparator.comparing(RequiredCertificate::names))
                .toList();
    }

    private static Optional<String> unsignable(CertificateNames set, boolean publicOnly) {
        String name = set.names().getFirst();
        String why;
        if (!bare(name).contains(".")) {
            why = "the name is not fully qualified";
        } else if (name.contains("_")) {
            why = "no CA signs a name with an underscore";
        } else if (publicOnly && PRIVATE.matcher(name).matches()) {
            why = "Let's Encrypt signs no name under " + name.substring(name.lastIndexOf('.'));
        } else {
            return Optional.empty();
        }
        return Optional.of("no certificate is requested, because " + why
                + ": use another name, or put a certificate into certificates.import_dir");
    }

    private static Optional<String> domainOf(String name, List<String> domains) {
        return domains.stream()
                .filter(domain -> name.equals(domain) || name.endsWith("." + domain))
                .min(Comparator.comparingInt(String::length));
    }

    private static CertificateNames wildcard(String name, String domain) {
        String parent = name.substring(name.indexOf('.') + 1);
        return name.equals(domain) || parent.equals(domain)
                ? CertificateNames.of(domain, "*." + domain)
                : CertificateNames.of("*." + parent);
    }

    private static String bare(String name) {
        return name.startsWith("*.") ? name.substring(2) : name;
    }
}
