package org.bolabaden.outrider.cli.everyday;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * Warns where the files use this node's name, and /etc/hosts gives it a loopback address as Debian's does, for
 * {@code outrider lint}.
 */
final class OwnNameAtLoopbackCheck {
    private OwnNameAtLoopbackCheck() {}

    static List<String> lines(NodeSettings settings, Registry registry, HostResolver.Lookup lookup) {
        Endpoint listen = settings.api().listen();
        Stream<String> api = Stream.of(listen.host())
                .filter(_ -> !PeerList.of(settings, registry).isEmpty())
                .flatMap(host -> loopback(host, lookup).stream())
                .map(found -> "api.listen: " + found + ", so the other nodes cannot connect; write 'api: {listen:"
                        + " \"PRIVATE_ADDRESS:" + listen.port() + "\"}' in watcher.yaml");
        Stream<String> backends = registry.backends().stream()
                .filter(backend -> backend.local() && backend.url().isEmpty())
                .map(backend -> backend.address().host())
                .distinct()
                .flatMap(host -> loopback(host, lookup).stream())
                .map(found -> "nodes: " + found + ", so this node cannot reach a local backend that listens only at its"
                        + " private address; write '" + registry.nameOf(settings.node())
                        + ": {address: PRIVATE_ADDRESS}' below 'nodes:' in services.yaml");
        return Stream.concat(api, backends.limit(1)).toList();
    }

    private static Optional<String> loopback(String host, HostResolver.Lookup lookup) {
        if (HostName.isAddress(host) || LoopbackHostMatcher.has(host)) {
            return Optional.empty();
        }
        try {
            List<InetAddress> addresses = lookup.of(host);
            return addresses.stream().allMatch(InetAddress::isLoopbackAddress)
                    ? Optional.of(
                            "/etc/hosts gives " + host + " the address " + HostResolver.text(addresses.getFirst()))
                    : Optional.empty();
        } catch (IOException unknown) {
            // A name need not resolve where lint runs.
            return Optional.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
