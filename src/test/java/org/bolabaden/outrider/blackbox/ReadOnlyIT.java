package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bolabaden.outrider.cli.OutriderCommand;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.features.dns.update.NamedServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Every command works where only Outrider's own directories can be written, as in a read-only container without a /tmp.
 */
class ReadOnlyIT {
    // "bind" confines each change to the mount in this namespace, and leaves the file system itself writable.
    private static final String READ_ONLY = """
            mount --bind "$0" "$0"
            for place in / /tmp /var/tmp /dev/shm /run "$HOME" "$PWD"; do
                mount -o remount,bind,ro "$(findmnt -nfo TARGET -T "${place:-/}")"
            done
            [ ! -w /tmp ]
            exec env -u TMPDIR "$@"
            """;

    /**
     * The words, the exit code, and a part of the output. A command that this node gives nothing to do must say just
     * that.
     */
    private static final List<String[]> USES =
            """
            status                                 | [01] | backends 2/2
            explain shop                           | 0 | 127.0.0.2
            events                                 | 0 | backend_up
            lint                                   | 0 | mistake
            drain shop --force                     | 0 | shop
            drains                                 | 0 | shop
            undrain shop                           | 0 | shop
            help status                            | 0 | Usage
            demo --once                            | 2 | --tmpfs /tmp
            import HERE/mine.cfg                   | 0 | 127.0.0.1:8081
            check-traefik --docker DOCKER          | 2 | Traefik
            probe shop                             | 0 | 127.0.0.2
            simulate --down 127.0.0.2              | 0 | shop
            discovered                             | 0 | discover
            incidents                              | [01] |
            observed                               | [01] |
            failovers                              | 0 | primary
            peers                                  | 0 | peer
            render --dry-run                       | 0 | backend
            render                                 | 0 | haproxy.cfg
            redeploy --anyway shop -- true         | 1 | shop answers, and is back
            forget blog                            | 2 | blog
            forget-primary shop                    | 2 | shop
            certificates                           | 0 | certificate
            dns plan                               | [01] | www.example.org
            dns withdraw n9                        | 0 | n9
            notify --test                          | 0 | hook
            node list                              | 0 | n1
            node enter n2 127.0.0.3                | 0 |
            node erase n2                          | 0 |
            rollback                               | 0 | services.yaml
            schema services                        | 0 | $schema
            template haproxy-tcp                   | 0 | server
            completion                             | 0 | complete
            version                                | 0 | utrider
            """.lines().map(line -> line.split(" *\\| *", -1)).toList();

    @TempDir
    Path directory;

    @Test
    void theListHasEveryCommandThatRunsInAContainer() {
        assertThat(leaves(new OutriderCommand().line()).filter(name -> !name.equals("run")))
                .hasSizeGreaterThan(25)
                .allMatch(name -> USES.stream().anyMatch(use -> (use[0] + " ").startsWith(name + " ")));
    }

    private static Stream<String> leaves(CommandLine command) {
        Object code = command.getCommand();
        if (command.getCommandSpec().usageMessage().hidden()
                || code.getClass().getName().contains(".ShellScriptCommandHelpStub$")) {
            return Stream.empty();
        }
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec().qualifiedName().replaceFirst("outrider ", ""))
                : command.getSubcommands().values().stream().flatMap(ReadOnlyIT::leaves);
    }

    @Test
    void theSidecarRunsAndEveryCommandDoesItsWork() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root mounts");
        String[] confined = {
            "unshare", "--mount", "sh", "-ec", READ_ONLY, directory.toString(), "env", "OUTRIDER_CONFIG=" + directory
        };
        try (TestingHttpServer one = TestingHttpServer.on("127.0.0.1", TestingHttpServer.status(200, "ok"));
                TestingHttpServer two = TestingHttpServer.on("127.0.0.2", TestingHttpServer.status(200, "ok"));
                NamedServer names = new NamedServer(directory);
                StandInDocker docker = new StandInDocker(directory);
                Sidecar sidecar = new Sidecar(directory)) {
            String services = """
                    nodes:
                      n1: {address: 127.0.0.1}
                    http: {shop: {backends: ['n1:%d', '127.0.0.2:%d']}}
                    """.formatted(one.port(), two.port());
            sidecar.watcher("""
                    node: n1
                    health_checks: {timeout: 5s}
                    peers: {list: []}
                    haproxy: {http_bind: '127.0.0.1:%d'}
                    templates: [{input: 'builtin:haproxy-http', output: haproxy.cfg}]
                    notify: [{name: hook, webhook: {url: 'http://127.0.0.1:%d/'}}]
                    dns: {provider: rfc2136, server: '127.0.0.1:%d', zone: example.org, key_file: %s, names: [www.example.org], address: 203.0.113.1}
                    """.formatted(Sidecar.freePort(), one.port(), names.port(), names.key()))
                    .write("mine.cfg", "listen db\n bind 127.0.0.1:8080\n server one 127.0.0.1:8081\n")
                    .services(services.replace("{backends", "{balance: leastconn, backends"))
                    .through(confined)
                    .start()
                    .awaitStatus("127.0.0.2:" + two.port(), "up");
            // A second registry gives the rollback something to go back to.
            sidecar.services(services);
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> sidecar.get("/api/v1/services/shop").body().contains("roundrobin"));

            SoftAssertions softly = new SoftAssertions();
            for (String[] use : USES) {
                String words = use[0].replace("HERE", directory.toString())
                        .replace("DOCKER", docker.socket().toString());
                Artefact.Ended ended =
                        Artefact.ended(Stream.concat(Stream.of(confined), Artefact.command(words.split(" ")).stream())
                                .toList());
                String said = ended.out() + ended.err();
                softly.assertThat("" + ended.exit()).as("%s: %s", words, said).matches(use[1]);
                softly.assertThat(said).as(words).contains(use[2]).doesNotContain("Read-only file system", "Exception");
            }
            softly.assertAll();
            assertThat(sidecar.stop()).isZero();
            assertThat(directory.resolve("state")).isDirectoryNotContaining("glob:**/outrider-*");
        }
    }
}
