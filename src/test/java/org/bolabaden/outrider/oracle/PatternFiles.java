package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;

/**
 * Gives a fleet what the patterns of a batch need beside their containers: a certificate, and their lines in
 * services.yaml.
 */
final class PatternFiles {
    private final Fleet fleet;
    private final FleetNode one;
    private ObjectNode written = Yaml.object();
    private int certificates;

    PatternFiles(Fleet fleet, FleetNode one) {
        this.fleet = fleet;
        this.one = one;
    }

    /** Returns when each running Outrider has read the lines, so that no container starts before it is excluded. */
    void deploy(List<SetUp> batch) {
        certify(batch);
        ObjectNode lines = linesOf(batch);
        if (lines.equals(written)) {
            return;
        }
        Map<FleetNode, String> before = fleet.nodes().stream()
                .filter(node -> node.outrider().isRunning())
                .collect(Collectors.toMap(node -> node, PatternFiles::version));
        if (one.isInstalled()) {
            fleet.nodes()
                    .forEach(node -> node.installed()
                            .registry()
                            .change(tree ->
                                    tree.remove(List.of("http", "discovery")).setAll(lines)));
        } else {
            fleet.services(lines.isEmpty() ? "" : Yaml.write(lines));
        }
        written = lines;
        before.forEach((node, old) -> Reports.eventually(() -> assertThat(version(node))
                .as(() -> node + " reads " + lines + ": "
                        + node.outrider().json("/api/v1/status").path("registry"))
                .isNotIn(old, "")));
    }

    private static ObjectNode linesOf(List<SetUp> batch) {
        ObjectNode lines = Yaml.object();
        for (SetUp setUp : batch) {
            Patterns.listed(setUp, Patterns.ENTRIES)
                    .forEach(entry -> lines.withObjectProperty("http").putObject(entry));
            Patterns.listed(setUp, Patterns.EXCLUDED)
                    .forEach(host -> lines.withObjectProperty("discovery")
                            .withArrayProperty("names")
                            .add("!" + host));
        }
        return lines;
    }

    private void certify(List<SetUp> batch) {
        String names = batch.stream()
                .filter(Patterns::areIn)
                .flatMap(setUp -> Stream.of(Patterns.domainOf(setUp.id()), Patterns.deeperDomainOf(setUp.id())))
                .map(domain -> "DNS:*." + domain)
                .collect(Collectors.joining(","));
        if (!names.isEmpty()) {
            Pki.Issued issued = fleet.pki().issue("patterns" + ++certificates, names);
            Stream.concat(Stream.of(one), fleet.nodes().stream()).forEach(host -> give(host, issued));
        }
    }

    private static void give(FleetNode host, Pki.Issued issued) {
        Object[] files = Stream.of(issued.certificate(), issued.key())
                .map(file -> host.isInstalled() ? host.installed().giveTraefik(file) : file.toString())
                .toArray();
        host.label("patterns", "tls: {certificates: [{certFile: %s, keyFile: %s}]}".formatted(files));
    }

    private static String version(FleetNode node) {
        return node.outrider().json("/api/v1/status").at("/registry/version").asText();
    }
}
