package org.bolabaden.outrider.endtoend.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.acceptance.NginxConfiguration;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;

/**
 * Stand-ins for the internet services that a node uses, under their real names and addresses: the public name servers,
 * Let's Encrypt, and Cloudflare's API for the zone example.org.
 */
final class Internet implements AutoCloseable {
    static final String HOST = "internet";
    static final String DOMAIN = "example.org";
    private static final Duration VALIDITY = Duration.ofDays(90);
    // The first two are Traefik's resolvers, the third that of the hosts.
    private static final List<String> NAME_SERVERS = List.of("1.1.1.1", "8.8.8.8", "10.0.2.3");

    private final PebbleCa ca;
    private final PublishedRecords records;
    private final Path cloudflare;
    private final Path roots;

    Internet(Namespaces network, Path parent) throws IOException {
        Path directory = Files.createDirectories(parent.resolve("internet"));
        NAME_SERVERS.forEach(address -> network.address(HOST, address));
        PublicDns dns = new PublicDns(
                network,
                HOST,
                directory,
                Map.of(
                        DOMAIN,
                        "",
                        "letsencrypt.org",
                        "acme-v02.api IN A " + PublicDns.ADDRESS,
                        "cloudflare.com",
                        "api IN A " + PublicDns.ADDRESS));
        ca = new PebbleCa(network, HOST, directory, VALIDITY);
        roots = Files.writeString(
                directory.resolve("roots.pem"),
                Files.readString(ca.root())
                        + Files.readString(Debian.cache().resolve("docker").resolve("internet.pem")));
        cloudflare = directory.resolve("cloudflare.sock");
        records = new PublishedRecords(network, dns, cloudflare);
        openPorts(network, directory.resolve("doors"), cloudflare);
    }

    /**
     * Starts one TLS proxy for Let's Encrypt and Cloudflare. Its certificate has both names; {@code .ci/docker-hosts}
     * made it, and the hosts' Traefik trusts it.
     */
    private static void openPorts(Namespaces network, Path own, Path cloudflare) throws IOException {
        Path certificate = Debian.cache().resolve("docker").resolve("internet");
        Files.createDirectories(own);
        Files.writeString(own.resolve("nginx.conf"), NginxConfiguration.of("""
            listen 443 ssl;
            ssl_certificate %1$s.pem;
            ssl_certificate_key %1$s.key;
            proxy_set_header Host $host;
            location = /directory { proxy_pass https://%2$s:14000/dir; }
            location / { proxy_pass https://%2$s:14000; }
            location /client/ { proxy_pass http://unix:%3$s:; }
            """.formatted(
                        certificate, PublicDns.ADDRESS, cloudflare)));
        network.start(
                HOST, own.resolve("log"), "nginx", "-p", own.toString(), "-c", own + "/nginx.conf", "-e", "error.log");
    }

    /** Gives the domain and every name in it these addresses. */
    void publish(List<DockerHost> nodes) {
        publishAddresses(nodes.stream().map(DockerHost::address).toList());
    }

    void publishAddresses(List<String> addresses) {
        records.addresses(addresses);
    }

    PublishedRecords records() {
        return records;
    }

    CloudflareStandIn cloudflare() {
        return records.cloudflare();
    }

    /** Where every host reaches Cloudflare's API without TLS. */
    Path cloudflareSocket() {
        return cloudflare;
    }

    /** The root of Let's Encrypt's certificates, and the certificate of its own address. */
    Path roots() {
        return roots;
    }

    /** The root of the certificates that Let's Encrypt gives, which clients trust. */
    Path root() {
        return ca.root();
    }

    @Override
    public void close() {
        records.close();
    }
}
