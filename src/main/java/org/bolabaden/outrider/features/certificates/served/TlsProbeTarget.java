package org.bolabaden.outrider.features.certificates.served;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.FrontDoorSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.certificates.store.TlsHostNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The address at which this node's proxy terminates TLS, and the names to test there.
 *
 * @param names host names; a wildcard is represented by a name that it matches
 */
record TlsProbeTarget(Endpoint address, Set<String> names) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int HTTPS = 443;
    // The number of names is limited, because each costs a handshake at the start.
    private static final int MAX_NAMES = 250;

    /**
     * Returns the proxy to watch. It is empty if the settings do not give its address, it has no names, or the
     * certificate check is off.
     */
    static Optional<TlsProbeTarget> of(NodeSettings settings, Registry registry) {
        if (settings.healthChecks()
                .frontDoor()
                .filter(FrontDoorSettings::certificates)
                .isEmpty()) {
            return Optional.empty();
        }
        Optional<DnsSettings.EdgeCheck> check = settings.dns()
                .flatMap(dns -> dns.withdrawal().edge())
                .filter(edgeCheck -> edgeCheck.url().map(URI::getScheme).equals(Optional.of("https")));
        Optional<Endpoint> address = ProxyListenAddresses.ofHaproxy(settings)
                .or(() -> check.flatMap(DnsSettings.EdgeCheck::url).map(Endpoint::of))
                .or(() -> traefik(settings, registry));
        return address.map(known -> new TlsProbeTarget(known, names(registry, check)))
                .filter(edge -> !edge.names().isEmpty());
    }

    /** Returns one target for each name. */
    List<TlsHandshakeProber.Target> targets() {
        return names.stream()
                .map(name -> new TlsHandshakeProber.Target(address, name))
                .toList();
    }

    private static Set<String> names(Registry registry, Optional<DnsSettings.EdgeCheck> check) {
        Stream<String> checked = check.stream()
                .flatMap(edgeCheck ->
                        edgeCheck
                                .host()
                                .or(() -> edgeCheck
                                        .url()
                                        .map(url -> Endpoint.of(url).host()))
                                .stream())
                .filter(CertificateNames::isName);
        return Stream.concat(checked, TlsHostNames.of(registry).stream().map(HostPattern::sample))
                .limit(MAX_NAMES)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns Traefik's address: the one that other nodes use if that is on this machine, and else the same port on
     * loopback.
     */
    private static Optional<Endpoint> traefik(NodeSettings settings, Registry registry) {
        boolean known =
                settings.discovery().isPresent() || settings.certificates().isPresent();
        Optional<URI> written = settings.discovery().flatMap(DiscoverySettings::edge);
        if (!known
                || CertificatePaths.traefikFile(settings).isEmpty()
                || written.filter(url -> !"https".equals(url.getScheme())).isPresent()) {
            return Optional.empty();
        }
        Optional<Endpoint> edge = written.map(Endpoint::of);
        String host = edge.map(Endpoint::host)
                .or(() -> registry.nodes().values().stream()
                        .filter(node -> registry.isSelf(node.name(), settings.node()))
                        .findFirst()
                        .flatMap(Node::address))
                .filter(address -> HostName.isAddress(address)
                        && LocalInterfaceAddresses.read().has(address))
                .orElse(LOOPBACK);
        return Optional.of(new Endpoint(host, edge.map(Endpoint::port).orElse(HTTPS)));
    }
}
