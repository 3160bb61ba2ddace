package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;

/**
 * Steps for a story: a real container on {@code other} claims the office's address at {@code owner}, whose site admits
 * only the office.
 */
record ForgedAddress(DockerHost owner, DockerHost other) {
    private static final String OFFICE = "192.0.2.50";

    /** Restarts Docker on both hosts, and then reboots them. */
    void isRefusedAlsoAfterRestarts() {
        owner.sh("""
                docker run -d --name office-tools --restart always -l traefik.enable=true \\
                    -l 'traefik.http.routers.office-tools.rule=Host(`office-tools.example.org`)' \\
                    -l traefik.http.routers.office-tools.entrypoints=web -l traefik.http.routers.office-tools.middlewares=office-only \\
                    -l traefik.http.middlewares.office-only.ipallowlist.sourcerange=%s \\
                    -l traefik.http.services.office-tools.loadbalancer.server.port=80 nginx:1.31
                """.formatted(OFFICE));
        isRefused();
        owner.restartDocker();
        other.restartDocker();
        isRefused();
        owner.crash();
        owner.boot();
        other.crash();
        other.boot();
        isRefused();
    }

    /** The node's own claim is believed, which shows that the container's fails only for its origin. */
    private void isRefused() {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(claim("")).contains(" 200 "));
        assertThat(claim("docker run --rm nginx:1.31")).contains(" 403 ");
    }

    private String claim(String launcher) {
        return other.run("""
                %1$s timeout 20 bash -c 'exec 3<>/dev/tcp/%2$s/80
                    printf "PROXY TCP4 %3$s %2$s 40000 80\\r\\nGET / HTTP/1.0\\r\\nHost: office-tools.example.org\\r\\n\\r\\n" >&3
                    head -n 1 <&3'
                """.formatted(launcher, owner.address(), OFFICE)).said();
    }
}
