package org.bolabaden.outrider.core.report.stages;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * The ports of tcp services that this host's firewall closes for its own containers, or for the clients of a public
 * port.
 *
 * <p>No check finds these, because the host's own connections pass the firewall by another rule, and only root may read
 * the rules. So the installer's {@code check-firewall.sh} reads them, and writes one line for each closed port into the
 * configuration directory. The line has the port, the reason and the command that opens the port, separated by tabs.
 * That of a public port has a fourth field.
 */
final class FirewalledPorts {
    static final String FILE = "closed-ports";

    private static final int MAX_BYTES = 1 << 16;
    private static final int MAX_TEXT = 500;

    private FirewalledPorts() {}

    static List<Cause> causes(Path configuration, Collection<Service> services) {
        if (services.stream().allMatch(service -> service.port().isEmpty())) {
            return List.of();
        }
        return lines(configuration.resolve(FILE))
                .map(line -> List.of(line.split("\t", -1)))
                .filter(fields -> fields.size() >= 3)
                .flatMap(fields -> services.stream()
                        .filter(service -> fields.size() == 3 || service.hasPublicPort())
                        .filter(service -> service.port().isPresent()
                                && fields.getFirst()
                                        .equals(Integer.toString(service.port().getAsInt())))
                        .map(service -> cause(service.name().value(), fields)))
                .toList();
    }

    private static Stream<String> lines(Path file) {
        if (!Files.isRegularFile(file)) {
            return Stream.empty();
        }
        try (InputStream text = Files.newInputStream(file)) {
            return new String(text.readNBytes(MAX_BYTES), StandardCharsets.UTF_8).lines();
        } catch (IOException justRemoved) {
            return Stream.empty();
        }
    }

    private static Cause cause(String service, List<String> fields) {
        return Cause.ofService(
                CauseKind.CLOSED_PORT,
                service,
                fields.size() > 3
                        ? "clients cannot reach " + service + " at this node"
                        : "this node's containers cannot reach " + service,
                PrintableText.line(fields.get(1), MAX_TEXT),
                "Open the port: " + PrintableText.line(fields.get(2), MAX_TEXT)
                        + ". Then 'sudo outrider status' reads the firewall again.");
    }
}
