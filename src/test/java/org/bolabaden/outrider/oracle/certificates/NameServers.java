package org.bolabaden.outrider.oracle.certificates;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Namespaces;

/**
 * A small internet of names in one BIND: a root, two providers, a public resolver and the nodes' resolver, each at an
 * address of its own.
 */
final class NameServers {
    static final String RESOLVER = PublicDns.ADDRESS;
    static final String PROVIDER = "10.99.0.54";
    static final String ELSEWHERE = "10.99.0.55";
    static final String INNER = "10.99.0.56";

    final String secret =
            Base64.getEncoder().encodeToString(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    private final Path directory;

    NameServers(Namespaces network, String host, Path parent, SituationZones zones) throws IOException {
        directory = Files.createDirectories(parent.resolve("named"));
        List.of(PROVIDER, ELSEWHERE, INNER)
                .forEach(address -> network.ip(host, "addr add " + address + "/24 dev eth0"));
        Files.writeString(
                directory.resolve("root.hint"),
                ". 60 NS ns.elsewhere.net.\nns.elsewhere.net. 60 A " + ELSEWHERE + "\n");
        String resolving = "recursion yes; allow-recursion { any; }; zone \".\" { type hint; file \"root.hint\"; };";
        Path file = Files.writeString(directory.resolve("named.conf"), """
                %s
                options {
                    directory "%s"; pid-file none; session-keyfile none; listen-on { any; }; listen-on-v6 { none; };
                    recursion no; dnssec-validation no; notify no; max-cache-size 16m; rrset-order { order none; };
                };
                controls { };
                view provider { match-destinations { %s; }; %s };
                view elsewhere { match-destinations { %s; }; %s };
                view inner { match-destinations { %s; }; %s %s };
                view resolver { %s };
                """.formatted(
                        key(),
                        directory,
                        PROVIDER,
                        zones("provider", zones.provider, "allow-update { key owner; };"),
                        ELSEWHERE,
                        zones("elsewhere", zones.elsewhere, ""),
                        INNER,
                        resolving,
                        zones("inner", zones.inner, ""),
                        resolving + " max-cache-ttl 1; max-ncache-ttl 1;"));
        Path log = directory.resolve("log");
        network.start(host, log, "named", "-4", "-g", "-n", "1", "-c", file.toString());
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(log).matches("(?s).*( running\\n| exiting).*"));
        if (Files.readString(log).matches("(?s).*(not loaded due to errors|exiting).*")) {
            throw new AssertionError(Files.readString(log));
        }
    }

    /** The owner's key, as tsig-keygen writes it. */
    String key() {
        return "key \"owner\" {\n\talgorithm hmac-sha256;\n\tsecret \"" + secret + "\";\n};\n";
    }

    private String zones(String server, Map<String, List<String>> zones, String options) throws IOException {
        StringBuilder statements = new StringBuilder();
        for (Map.Entry<String, List<String>> zone : zones.entrySet()) {
            String file = server + "-" + zone.getKey() + ".zone";
            Files.writeString(directory.resolve(file), """
                    $TTL 60
                    @ SOA ns.%1$s.net. hostmaster.%1$s.net. 1 3600 600 86400 60
                    @ NS ns.%1$s.net.
                    %2$s
                    """.formatted(server, String.join("\n", zone.getValue())));
            statements.append(
                    "zone \"%s\" { type primary; file \"%s\"; %s };\n".formatted(zone.getKey(), file, options));
        }
        return statements.toString();
    }
}
