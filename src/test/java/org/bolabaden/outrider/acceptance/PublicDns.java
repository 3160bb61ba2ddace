package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.deployment.Deployment;

/** The public zones on a real BIND, where the nodes keep their own records and answer ACME challenges. */
public final class PublicDns {
    public static final String ADDRESS = "10.99.0.53";
    private static final String KEY = "outrider";

    private final Path key;
    private final Path log;

    /**
     * Starts BIND at {@link #ADDRESS}.
     *
     * @param zones each zone's records other than SOA and NS, as lines of a zone file, by zone name
     */
    public PublicDns(Namespaces network, String host, Path parent, Map<String, String> zones) throws IOException {
        Path directory = Files.createDirectories(parent.resolve("named"));
        log = directory.resolve("log");
        key = Files.writeString(directory.resolve("outrider.key"), generated());
        for (Map.Entry<String, String> zone : zones.entrySet()) {
            Files.writeString(
                    directory.resolve(zone.getKey() + ".zone"), """
                        $TTL 60
                        @ IN SOA ns.%1$s. hostmaster.%1$s. 1 3600 600 86400 1
                        @ IN NS ns.%1$s.
                        ns IN A %2$s
                        %3$s
                        """.formatted(zone.getKey(), ADDRESS, zone.getValue()));
        }
        Path file = Files.writeString(directory.resolve("named.conf"), """
            include "%1$s";
            options {
              directory "%2$s";
              pid-file "%2$s/named.pid";
              session-keyfile "%2$s/session.key";
              listen-on { any; };
              listen-on-v6 { none; };
              recursion no;
              dnssec-validation no;
            };
            controls { };
            %3$s
            """.formatted(
                        key,
                        directory,
                        zones.keySet().stream()
                                .map(zone ->
                                        "zone \"%1$s\" { type primary; file \"%1$s.zone\"; allow-update { key \"%2$s\"; }; };"
                                                .formatted(zone, KEY))
                                .collect(Collectors.joining("\n"))));
        new Program(network, host, log, List.of("named", "-g", "-n", "1", "-c", file.toString())).start();
    }

    private static String generated() throws IOException {
        Process made = new ProcessBuilder("tsig-keygen", "-a", "hmac-sha256", KEY).start();
        return new String(made.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** The file with the TSIG key for updates. */
    public Path key() {
        return key;
    }

    /** Whether an update has ever added that A record. */
    boolean hasAdded(String name, String address) {
        return Deployment.text(log).contains("adding an RR at '" + name + "' A " + address);
    }
}
