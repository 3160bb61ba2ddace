package org.bolabaden.outrider.features.certificates.store;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** Lists the host names for which this node's proxy terminates TLS. */
public final class TlsHostNames {
    private TlsHostNames() {}

    /**
     * Returns the host names of all http services, including discovered ones. A wildcard counts if a certificate can
     * have it.
     */
    public static Set<String> of(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> service.section() == RegistrySection.HTTP)
                .flatMap(TlsHostNames::of)
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> name.contains(".") && CertificateNames.isName(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> of(Service service) {
        return service.route()
                .map(route -> route.link().startsWith("https:")
                        ? Stream.of(route.host().text())
                        : Stream.<String>empty())
                .orElseGet(() -> service.hosts().stream().map(HostPattern::text));
    }
}
