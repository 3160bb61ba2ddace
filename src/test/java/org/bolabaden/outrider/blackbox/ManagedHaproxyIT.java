package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.HaproxyProcess;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Beside a hand-written haproxy.cfg, the status and a drain tell what Outrider can do there, and a restart forgets
 * nothing.
 */
class ManagedHaproxyIT {
    @TempDir
    Path directory;

    private Nginx one;
    private Nginx two;
    private Nginx other;
    private HaproxyProcess haproxy;
    private Sidecar sidecar;

    @BeforeEach
    void start() {
        one = new Nginx("one", directory).start();
        two = new Nginx("two", directory).start();
        other = new Nginx("other", directory).start();
        haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .frontend("web", "webfarm")
                .backend(
                        "webfarm",
                        "balance roundrobin",
                        "server one " + one.endpoint() + " check",
                        "server two " + two.endpoint() + " check",
                        "server sorry 127.0.0.1:1 backup")
                .start();
        sidecar = new Sidecar(directory).watcher("node: edge%nhaproxy: {socket: %s}%n".formatted(haproxy.socket()));
    }

    @AfterEach
    void stop() {
        sidecar.close();
        haproxy.close();
        List.of(one, two, other).forEach(Nginx::close);
    }

    private Sidecar services(int secondWeight) {
        return sidecar.services("""
                http:
                  shop: {backends: ["%s", {host: 127.0.0.1, port: %d, weight: %d}]}
                  blog: {backends: ["%s"]}
                """.formatted(one.endpoint(), two.port(), secondWeight, other.endpoint()));
    }

    private void awaitAnswerers(String... names) {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> new Client(haproxy.port("web")).answerers(6), Set.of(names)::equals);
    }

    @Test
    void itSaysWhatItManagesAndUndoesItsOwnWeightAfterARestart() throws Exception {
        services(0).start();
        awaitAnswerers("one");
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(directory.resolve("state/haproxy-changes.json")));
        sidecar.kill();
        services(100).start();
        awaitAnswerers("one", "two");

        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.get("/api/v1/status").body().contains("not_steered"));
        assertThat(Artefact.runIn(directory, "status").out())
                .contains(
                        "Managed in HAProxy: shop (backend webfarm)",
                        "! blog is not managed in HAProxy",
                        "webfarm/sorry (127.0.0.1:1) is not in services.yaml")
                .doesNotContain("All is well");
        assertThatThrownBy(() -> sidecar.drain("blog")).hasMessageContaining("no backend in HAProxy for blog");

        sidecar.drain("shop/" + one.endpoint());
        awaitAnswerers("two");
        sidecar.undrain("shop/" + one.endpoint());
        haproxy.byHand("set server webfarm/two state maint");
        awaitAnswerers("one");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> sidecar.backend(two.endpoint()).has("out"));
        assertThatThrownBy(() -> sidecar.drain("shop/" + one.endpoint()))
                .hasMessageContaining("no other backend is healthy");
    }
}
