package org.bolabaden.outrider.cli.nodes;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.Node;
import org.bolabaden.outrider.config.registry.load.warnings.PrivatePortRule;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.support.names.HostName;

/** Finds the ports without {@code public} that a node's owner has opened by editing {@code haproxy.tcp_bind}. */
final class PortsThatStrangersReach {

    private PortsThatStrangersReach() {}

    static Stream<Finding> of(ChangedDefault.Node node) {
        Stream<String> labelled = OutriderLabels.read(node.containers()).published().stream()
                .filter(service -> service.port() != 0 && !service.publicPort())
                .map(service -> PrivatePortRule.port(service.name(), service.port()));
        // The installer writes the node's own address there, even if it is public.
        List<InetAddress> own = Optional.ofNullable(node.registry().nodes().get(new NodeName(node.name())))
                .flatMap(Node::address)
                .flatMap(HostName::literal)
                .stream()
                .toList();
        return PrivatePortRule.closed(
                node.settings(), Stream.concat(PrivatePortRule.privatePorts(node.registry()), labelled), own)
                .map(closed -> Finding.on(node, closed))
                .stream();
    }
}
