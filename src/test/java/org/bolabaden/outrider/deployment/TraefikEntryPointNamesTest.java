package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.cli.edit.TraefikEntryPoints;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** What the installer makes of entry points that the owner has added or renamed. */
@Tag("slow")
@Tag("untimed")
class TraefikEntryPointNamesTest {
    @TempDir
    Path root;

    private Bootstrapped node;
    private Path traefik;

    @BeforeEach
    void aNode() {
        node = Bootstrapped.first(root, Map.of());
        traefik = node.etc().resolve("traefik/traefik.yml");
    }

    private String install(int exit, String... options) {
        Bootstrapped.Ended ended = Bootstrapped.run(root, Map.of(), options);
        assertThat(ended.exit()).as(ended.said()).isEqualTo(exit);
        return ended.said();
    }

    private Map<?, ?> entryPoints() {
        Map<?, ?> file = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(Deployment.text(traefik));
        return (Map<?, ?>) file.get("entryPoints");
    }

    @Test
    void addedEntryPointsShareTheirPortsAndAreProtected() {
        node.edit(traefik, "\nentryPoints:\n", """

                entryPoints:
                  ssh: # no reusePort: here
                      address: ":2222"
                      transport:
                        lifeCycle: {graceTimeOut: 5s}
                  "mqtt": {address: '[::]:8883/tcp'}
                # for the resolver
                  dns: {
                    address: ":5353/udp"
                   }
                """);

        install(0);

        assertThat(entryPoints().values())
                .hasSize(6)
                .allSatisfy(
                        one -> assertThat(((Map<?, ?>) one).get("reusePort")).isEqualTo(true));
        assertThat(node.etc().resolve("address-guard.nft")).content().contains("{ 80,443,2222,8883 }");
        assertThat(install(0)).contains("nothing to do");
    }

    @Test
    void aFirstRunKnowsTheEntryPointsOfItsTemplateWithoutOutrider() {
        assertThat(Deployment.text(node.state().resolve("made/entry-points")).lines())
                .isEqualTo(TraefikEntryPoints.of(Deployment.text(traefik)));
    }

    @Test
    void onlyAnEditNeedsOutriderAndADryRunSaysWhatItCouldNotCheck() {
        Map<String, String> without = Map.of("OUTRIDER", root.resolve("none").toString());
        assertThat(Bootstrapped.run(root, without, "--set", "TRAEFIK_READ_TIMEOUT=1h")
                        .exit())
                .isZero();
        node.edit(traefik, "level: INFO", "level: DEBUG");
        Map<String, String> before = Bootstrapped.tree(root);

        Bootstrapped.Ended dry = Bootstrapped.run(root, without, "--dry-run");
        Bootstrapped.Ended real = Bootstrapped.run(root, without);

        dry.assertExit(0);
        assertThat(dry.said()).contains("no Outrider can read", "only the real run can merge and check your edits");
        assertThat(real.exit()).isEqualTo(2);
        assertThat(real.said()).contains("nothing was changed", "--executable");
        assertThat(Bootstrapped.tree(root)).isEqualTo(before);
    }

    @Test
    void aSyntaxErrorIsNamedWithItsLine() {
        node.edit(traefik, "global: {", "global: }{");

        assertThat(install(2)).contains(traefik + " has a syntax error in line 3", "nothing was changed");
    }

    @Test
    void theOptionNamesTheEntryPointsInAllFiles() {
        install(0, "--entry-points", "http,https");

        assertThat(entryPoints().keySet()).hasToString("[http, https, metrics]");
        assertThat(traefik).content().doesNotContain("websecure");
        assertThat(node.etc().resolve("watcher.yaml"))
                .content()
                .contains("http_entrypoint: http\n", "https_entrypoint: https\n");
    }

    @Test
    void aRenameIsRefusedUntilNoRouterWouldBeLost() throws IOException {
        Path own = node.etc().resolve("traefik/dynamic/own.yaml");
        Files.writeString(
                own,
                "http:\n  routers:\n    nas:\n      entryPoints:\n        - web\n        - websecure\n      service: nas\n");
        node.edit(traefik, "  websecure:", "  https:");
        Map<String, String> before = Bootstrapped.tree(root);

        assertThat(install(1)).contains("after 'to:'", "own.yaml still names websecure", "websecure,https");
        assertThat(Bootstrapped.tree(root)).isEqualTo(before);

        node.edit(traefik, "to: websecure", "to: https");
        node.edit(own, "- web\n", "- https\n");
        install(0);

        assertThat(node.etc().resolve("watcher.yaml"))
                .content()
                .contains("http_entrypoint: web\n", "https_entrypoint: https\n");
    }

    @Test
    void aSecondNameForAPortAndASecondBlockAreRefused() {
        node.edit(traefik, "\nping:", "\nentryPoints:\n  https: {address: '0.0.0.0:443'}\nping:");

        assertThat(install(1)).contains("the key entryPoints twice", "websecure and https", "both listen at port 443");
    }
}
