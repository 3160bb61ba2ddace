package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.blackbox.DescribedResponses;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's scripts and build restore a backup that a release has written, on an empty host, while no peer or authority
 * answers.
 */
@Tag("long")
class ReleasedBackupIT {
    static List<Path> releases() {
        return Released.releasesWith("backup");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theNodeHasItsFilesRegistryCertificatesAndHistoryAgain(Path release, @TempDir Path directory)
            throws IOException {
        Path record = release.resolve("backup").toAbsolutePath();
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1);

            restoreAndCompareFiles(host, record.resolve("node.tar.gz"));

            assertThat(get(host, "registry").path("version"))
                    .isEqualTo(Released.json(record.resolve("registry.json")).path("version"));
            assertThat(get(host, "peers").findValuesAsText("node")).containsExactlyInAnyOrder("birch", "cedar");
            assertThat(get(host, "events?limit=1000").findValuesAsText("event"))
                    .contains("route_contested")
                    .doesNotContain("state_unreadable");
            List<String> certificates =
                    Released.json(record.resolve("certificates.json")).findValuesAsText("fingerprint");
            InstallerHosts.eventually(() -> {
                assertThat(get(host, "certificates").findValuesAsText("fingerprint"))
                        .isNotEmpty()
                        .isEqualTo(certificates);
                assertThat(host.sh("cat /etc/bolabaden/traefik/dynamic/*"))
                        .contains("www.example.net", "BEGIN CERTIFICATE");
                assertThat(host.sh("ss -Hltn src 10.99.0.11")).contains(":2525");
            });
        }
    }

    /**
     * Compares content, owner and mode while Docker holds the start, because the running node changes its state at
     * once.
     */
    private static void restoreAndCompareFiles(Host host, Path backup) {
        host.sh("""
                mkdir /run/backup
                tar -C /run/backup --numeric-owner -xpzf '%1$s'
                describe() (cd "$1" && find . -type f -printf '%%m %%U:%%G ' -exec sha256sum {} ';' | sort)
                assert_restored() {
                    describe "/run/backup/$1" | grep . >/run/expected
                    describe "$2" | comm -23 /run/expected - | diff - /dev/null
                }

                # The restore sets the files about containers aside, since the new host has none of them yet.
                (cd /run/backup/state/outrider && mkdir restored-from &&
                    find . -maxdepth 1 -regextype egrep -regex './(discovered|containers|gone).json' -exec mv -t restored-from {} +)
                touch /run/docker/hold
                /run/checkout/helm-free-deploy/restore.sh '%1$s' --image example.org/outrider-edge:1 &
                restoring=$!
                trap 'rm -f /run/docker/hold' EXIT
                until [ -e /run/docker/held ]; do kill -0 $restoring; sleep 0.2; done
                assert_restored state/outrider /var/lib/bolabaden/outrider
                assert_restored etc/secrets /etc/bolabaden/secrets
                assert_restored etc/registry /etc/bolabaden/registry
                rm /run/docker/hold
                wait $restoring
                """.formatted(backup));
    }

    private static JsonNode get(Host host, String route) throws IOException {
        String path = "/api/v1/" + route;
        String body = host.sh(
                "curl -sSf -u :$(cat /etc/bolabaden/secrets/status_token) 'http://10.99.0.11:9180" + path + "'");
        assertThat(host.sh("curl -sS -o /dev/null -w '%{http_code}' 'http://10.99.0.11:9180" + path + "'"))
                .isEqualTo("401");
        return DescribedResponses.checked("GET", path, new Sidecar.Response(200, "application/json", body))
                .json();
    }
}
