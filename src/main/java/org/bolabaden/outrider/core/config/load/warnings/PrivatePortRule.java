package org.bolabaden.outrider.core.config.load.warnings;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.services.BuiltInTemplateCopyDetector;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.events.ClosedByDefault;

/**
 * A port that does not say {@code public} refuses clients with a public address. This names such ports where {@code
 * haproxy.tcp_bind} does not show that they are meant to be private.
 */
final class PrivatePortRule {
    private static final String TO_OPEN = "To open one, add 'public: true' to its service in services.yaml, or rename"
            + " its label outrider.tcp to outrider.tcp.public.";

    private PrivatePortRule() {}

    /** Returns the names and ports of the services that do not say {@code public}. */
    private static Stream<String> privatePorts(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> service.port().isPresent() && !service.hasPublicPort())
                .filter(service -> !service.isFollowed() && !service.backends().isEmpty())
                .map(service -> service.name() + " (" + service.port().getAsInt() + ")");
    }

    /** Returns one note for all those ports. */
    static Optional<ClosedByDefault> closed(NodeSettings settings, Registry registry) {
        TcpBindAddresses bound = settings.haproxy().tcpBind();
        boolean unset = bound.equals(TcpBindAddresses.ALL);
        boolean wide =
                bound.addresses().stream().anyMatch(address -> !AddressRange.areWith(address, AddressRange.PRIVATE));
        String ports = unset || wide ? String.join(", ", privatePorts(registry).toList()) : "";
        if (ports.isEmpty()) {
            return Optional.empty();
        }
        if (unset && calls(settings, "haproxy.tcpBinds(")) {
            return Optional.of(note(
                    "only this machine reaches " + ports,
                    "without haproxy.tcp_bind, your template binds a port at 127.0.0.1 unless it says 'public'",
                    TO_OPEN + " For the private network, write 'haproxy: {tcp_bind: PRIVATE_ADDRESS}' in"
                            + " watcher.yaml."));
        }
        boolean guarded = settings.templates().stream()
                        .anyMatch(template -> template.input().equals("builtin:haproxy-tcp"))
                || calls(settings, "haproxy.guardedBinds(");
        return Optional.of(note(
                        "only private clients reach " + ports,
                        "a TCP port is private unless it says 'public'",
                        TO_OPEN + " If the rest is meant to be private, list only private addresses as"
                                + " haproxy.tcp_bind in watcher.yaml."))
                .filter(_ -> guarded);
    }

    private static ClosedByDefault note(String title, String why, String fix) {
        return new ClosedByDefault("haproxy.tcp_bind", title, why, fix);
    }

    private static boolean calls(NodeSettings settings, String method) {
        return settings.templates().stream()
                .filter(template -> !template.isBuiltin())
                .map(Template::input)
                .flatMap(input -> BuiltInTemplateCopyDetector.text(Path.of(input)).stream())
                .anyMatch(text -> text.contains(method));
    }
}
