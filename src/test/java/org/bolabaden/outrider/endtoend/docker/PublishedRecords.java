package org.bolabaden.outrider.endtoend.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;

/** The records that are made by Cloudflare's API, which the public DNS has a moment later. */
final class PublishedRecords implements AutoCloseable {
    private static final long EVERY_MILLIS = 200;

    private final CloudflareStandIn cloudflare = new CloudflareStandIn();
    private final Namespaces network;
    private final PublicDns dns;
    private final Path updates;
    private final Process socket;
    private final Thread publisher;
    private Set<String> published = new HashSet<>();

    /** Takes the calls at that socket, which every network sees. */
    PublishedRecords(Namespaces network, PublicDns dns, Path socket) throws IOException {
        this.network = network;
        this.dns = dns;
        this.updates = socket.resolveSibling("updates");
        String port = cloudflare.url().replaceAll("\\D+127[.]0[.]0[.]1:(\\d+)/.*", "$1");
        this.socket = new ProcessBuilder("socat", "UNIX-LISTEN:" + socket + ",fork,mode=666", "TCP:127.0.0.1:" + port)
                .inheritIO()
                .start();
        publisher = Thread.ofVirtual().start(this::keepPublishing);
    }

    CloudflareStandIn cloudflare() {
        return cloudflare;
    }

    private void keepPublishing() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                publishTexts();
                Thread.sleep(EVERY_MILLIS);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private void publishTexts() {
        Set<String> now = cloudflare.records().stream()
                .filter(record -> record.path("type").asText().equals("TXT"))
                .map(PublishedRecords::line)
                .collect(Collectors.toSet());
        if (!now.equals(published)) {
            String removed = published.stream()
                    .filter(line -> !now.contains(line))
                    .map(line -> "update delete " + line)
                    .collect(Collectors.joining("\n"));
            String added = now.stream()
                    .filter(line -> !published.contains(line))
                    .map(line -> "update add " + line.replace(" TXT ", " 1 TXT "))
                    .collect(Collectors.joining("\n"));
            update(removed + "\n" + added);
            published = now;
        }
    }

    private static String line(JsonNode record) {
        return record.path("name").asText() + ". TXT \""
                + record.path("content").asText().replace("\"", "") + "\"";
    }

    /** The file with the key that may update the zone. */
    Path key() {
        return dns.key();
    }

    /** Gives the domain and every name in it these addresses. */
    void addresses(List<String> addresses) {
        addresses(List.of(Internet.DOMAIN, "*." + Internet.DOMAIN), addresses);
    }

    /** Replaces the A records of these names. */
    void addresses(List<String> names, List<String> addresses) {
        StringBuilder lines = new StringBuilder();
        for (String name : names) {
            lines.append("update delete ").append(name).append(" A\n");
            addresses.forEach(address -> lines.append("update add %s 5 A %s%n".formatted(name, address)));
        }
        update(lines.toString());
    }

    private synchronized void update(String lines) {
        try {
            Files.writeString(updates, "server " + PublicDns.ADDRESS + "\n" + lines + "\nsend\n");
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
        Debian.succeed(
                30,
                network.on(Internet.HOST, List.of("nsupdate", "-k", dns.key().toString(), updates.toString()))
                        .toArray(String[]::new));
    }

    @Override
    public void close() {
        publisher.interrupt();
        socket.descendants().forEach(ProcessHandle::destroy);
        socket.destroy();
        cloudflare.close();
    }
}
