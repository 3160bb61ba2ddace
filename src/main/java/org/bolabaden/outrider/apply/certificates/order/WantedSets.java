package org.bolabaden.outrider.apply.certificates.order;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DnsSettings;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.certificates.NameSet;

/**
 * Decides which certificates are needed to cover the served names.
 *
 * <p>In the zone of {@code dns:}, the domain and its wildcard are one certificate, and each deeper level, such as
 * {@code *.NODE}, is a separate wildcard. Every other name has a certificate of its own, so that one name that fails
 * holds up no other.
 */
final class WantedSets {
    // No public authority signs names under these domains (RFC 6761, RFC 6762, RFC 8375, and those that home routers
    // use).
    private static final Pattern PRIVATE =
            Pattern.compile(".*\\.(local|localhost|localdomain|internal|lan|home|corp|arpa|test|example|invalid)");

    private WantedSets() {}

    /**
     * Returns the wanted sets, sorted by their names.
     *
     * @param publicOnly whether the authority signs only public names
     */
    static List<WantedSet> of(Collection<String> served, NodeName node, Optional<DnsSettings> dns, boolean publicOnly) {
        List<String> domains = dns.map(WantedSets::domains).orElse(List.of());
        String own = "*." + node.value().toLowerCase(Locale.ROOT);
        return Stream.concat(
                        served.stream(),
                        Stream.of(own).filter(name -> domainOf(name, domains).isPresent()))
                .filter(name -> NameSet.isName(name) && bare(name).contains("."))
                .filter(name -> !name.contains("_")
                        && !(publicOnly && PRIVATE.matcher(name).matches()))
                .map(name -> domainOf(name, domains)
                        .map(domain -> new WantedSet(wildcard(name, domain), true))
                        .orElseGet(() -> new WantedSet(NameSet.of(name), false)))
                .distinct()
                .sorted(Comparator.comparing(WantedSet::names))
                .toList();
    }

    /**
     * Returns the zone's domain. If a Cloudflare zone is known only by its id, returns the names that are certain to be
     * in it.
     */
    private static List<String> domains(DnsSettings dns) {
        Optional<String> zone =
                switch (dns.provider()) {
                    case DnsSettings.Cloudflare cloudflare -> cloudflare.zone();
                    case DnsSettings.Rfc2136 server -> Optional.of(server.zone());
                };
        return zone.map(List::of)
                .orElseGet(() -> dns.names().stream().map(WantedSets::bare).toList());
    }

    private static Optional<String> domainOf(String name, List<String> domains) {
        return domains.stream()
                .filter(domain -> name.equals(domain) || name.endsWith("." + domain))
                .min(Comparator.comparing(String::length));
    }

    private static NameSet wildcard(String name, String domain) {
        String parent = name.substring(name.indexOf('.') + 1);
        return name.equals(domain) || parent.equals(domain)
                ? NameSet.of(domain, "*." + domain)
                : NameSet.of("*." + parent);
    }

    private static String bare(String name) {
        return name.startsWith("*.") ? name.substring(2) : name;
    }
}
