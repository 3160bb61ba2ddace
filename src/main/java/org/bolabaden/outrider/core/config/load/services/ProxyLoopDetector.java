package org.bolabaden.outrider.core.config.load.services;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Haproxy;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds backends on whose port the local HAProxy would listen. HAProxy would then connect to itself in a loop until
 * nothing works. This happens with a very natural registry: a Redis at {@code node1:6379} behind a service at port 6379
 * conflicts on node1, although it is correct on all other nodes.
 *
 * @param ownAddress tests whether an address is one of this machine's
 * @param apart whether this process is in a container with its own network, so that this node's name leads to the
 *     host's ports
 * @param bindsTcp whether a template makes HAProxy bind the ports of tcp services at {@code haproxy.tcp_bind}
 */
record ProxyLoopDetector(NodeSettings settings, Predicate<String> ownAddress, boolean apart, boolean bindsTcp) {
    private static final Set<String> ALL_ADDRESSES = Set.of("", "*", "0.0.0.0", "::");
    // The marker files that Docker and Podman put into containers.
    private static final List<Path> CONTAINER = List.of(Path.of("/.dockerenv"), Path.of("/run/.containerenv"));
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** Creates the detector for this machine's network and this node's templates. */
    static ProxyLoopDetector here(NodeSettings settings, Predicate<String> ownAddress) {
        boolean bindsTcp = settings.templates().stream()
                .map(NodeSettings.Template::input)
                .anyMatch(input -> input.equals("builtin:haproxy-tcp") || bindsLikeBuiltIn(input));
        return new ProxyLoopDetector(settings, ownAddress, inContainersNetwork(), bindsTcp);
    }

    /**
     * Returns whether a user's template binds like the built-in one. A template that names its own addresses may bind
     * one that the backend does not use.
     */
    private static boolean bindsLikeBuiltIn(String input) {
        return !input.startsWith("builtin:")
                && BuiltInTemplateCopyDetector.text(Path.of(input))
                        .filter(text -> text.contains("haproxy.tcpBinds(") || text.contains("haproxy.guardedBinds("))
                        .isPresent();
    }

    /** Returns the local backends whose address and port HAProxy would bind itself. */
    List<BackendId> among(Service service) {
        List<String> binds = binds(service);
        return service.backends().stream()
                .filter(Backend::local)
                .filter(backend -> binds.stream().anyMatch(bind -> isOf(bind, backend.address())))
                .map(Backend::id)
                .toList();
    }

    private List<String> binds(Service service) {
        Haproxy haproxy = settings.haproxy();
        List<String> binds = new ArrayList<>();
        if (service.section() == RegistrySection.TCP && bindsTcp) {
            TcpBindAddresses addresses = service.hasPublicPort() ? TcpBindAddresses.ALL : haproxy.tcpBind();
            service.port()
                    .ifPresent(bound -> addresses.beforePort().forEach(address -> binds.add(address + ":" + bound)));
        }
        if (service.section() == RegistrySection.HTTP && rendered("builtin:haproxy-http")) {
            binds.add(haproxy.httpBind());
            if (CertificatePaths.haproxyEndsTls(settings)) {
                binds.add(haproxy.httpsBind());
            }
        }
        return binds;
    }

    private boolean rendered(String template) {
        return settings.templates().stream().anyMatch(one -> one.kind().equals(template));
    }

    private boolean isOf(String bind, Endpoint backend) {
        int colon = bind.lastIndexOf(':');
        if (!bind.substring(colon + 1).equals(Integer.toString(backend.port()))) {
            return false;
        }
        String address = bind.substring(0, colon).replaceAll("[\\[\\]]", "");
        return ALL_ADDRESSES.contains(address)
                ? !apart || isLiterallyHere(backend.host())
                : address.equals(backend.host());
    }

    private boolean isLiterallyHere(String host) {
        return host.equals("localhost") || (HostName.isAddress(host) && ownAddress.test(host));
    }

    /**
     * Returns whether this process is in a container with its own network, where the other end of every interface is
     * outside.
     */
    private static boolean inContainersNetwork() {
        return CONTAINER.stream().anyMatch(Files::exists)
                && interfaces().stream().noneMatch(ProxyLoopDetector::endsHere);
    }

    private static List<Path> interfaces() {
        try {
            return DirectoryListing.of(INTERFACES).stream()
                    .filter(one -> !one.endsWith("lo"))
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static boolean endsHere(Path link) {
        try {
            return Files.readString(link.resolve("ifindex")).equals(Files.readString(link.resolve("iflink")));
        } catch (IOException unreadable) {
            return false;
        }
    }
}
