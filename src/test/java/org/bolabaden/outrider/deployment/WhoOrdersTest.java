package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether bootstrap.sh leaves the certificates to Outrider or to Traefik's resolver. */
@Tag("slow")
@Tag("long")
class WhoOrdersTest {
    private static final String CA = "https://127.0.0.1:9/directory";

    @TempDir
    Path directory;

    private static String traefikFiles(Bootstrapped node) {
        return Deployment.yaml(node.etc().resolve("traefik/traefik.yml")) + " "
                + Deployment.yaml(node.etc().resolve("traefik/dynamic/certificates.yaml"));
    }

    @Test
    void aNewNodeNeedsNoTokenOfCloudflareAndHasNoResolver() {
        Bootstrapped node = Bootstrapped.first(directory, Map.of("ACME_CA", CA));

        assertThat(((Map<?, ?>) Deployment.yaml(node.etc().resolve("watcher.yaml"))).get("certificates"))
                .isEqualTo(Map.of("email", "admin@example.org", "directory", CA));
        assertThat(traefikFiles(node))
                .doesNotContain("Resolver", "noop")
                .contains("api@internal", "defaultCertificate", "serversTransport");
        assertThat(Bootstrapped.run(directory, Map.of()).said())
                .contains("there is nothing to do")
                .doesNotContain("Cloudflare");
    }

    @Test
    void aNodeKeepsItsResolverUntilItsOwnerSwitchesAndOutriderHasACertificate() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory, Map.of("ACME_CA", CA));
        Path settings = node.etc().resolve("node.env");
        Path watcher = node.etc().resolve("watcher.yaml");
        // As an earlier release has left it.
        node.edit(settings, "CERTIFICATES=\"traefik\"\n", "");
        Files.writeString(node.state().resolve("traefik/acme.json"), "{\"certificate\": \"…\"}");
        Map<String, String> switching = Map.of("CERTIFICATES", "outrider");
        assertThat(Bootstrapped.run(directory, switching).said()).contains("First add this", "certificates: {email:");

        Files.writeString(
                watcher,
                Files.readString(watcher) + "certificates: {email: admin@example.org, directory: '" + CA + "'}\n");
        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("there is nothing to do");
        assertThat(Bootstrapped.run(directory, switching).said()).contains("has given Traefik no certificate yet");
        assertThat(traefikFiles(node)).contains("certificatesResolvers", "certResolver");

        Files.writeString(
                node.etc().resolve("traefik/dynamic/outrider-certificates.yaml"), "-----BEGIN CERTIFICATE-----");
        assertThat(Bootstrapped.run(directory, switching).exit()).isZero();
        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("there is nothing to do");
        assertThat(traefikFiles(node)).doesNotContain("Resolver");
    }
}
