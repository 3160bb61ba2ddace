package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.bolabaden.outrider.blackbox.Debian;

/**
 * Stands in for GitHub: a Docker host without a way out, with a clone of the last commit, GitHub's variables, an image
 * registry on its loopback that asks for a login, and a socket at which gh finds a stand-in for GitHub's API.
 */
final class ReleaseHost implements AutoCloseable {
    private static final String NAME = "release1";
    private static final int TIMEOUT = 900;
    private static final String VARIABLES = """
            export GITHUB_SERVER_URL=https://git.example.org GITHUB_REPOSITORY=Example/Outrider GITHUB_ACTOR=releaser
            export REGISTRY=127.0.0.1:5000 REGISTRY_TOKEN=for-the-registry GH_TOKEN=for-the-api GH_CONFIG_DIR=$PWD/../gh
            export VERSION=$(. .ci/release/lib.sh && echo "$VERSION") OWN=$(dpkg --print-architecture)
            export OTHER=$(if [ "$OWN" = amd64 ]; then echo arm64; else echo amd64; fi)
            """;

    private final Path directory;
    private final String hosts;

    ReleaseHost(Path directory) {
        this.directory = directory;
        this.hosts = "HOSTS=" + Objects.requireNonNullElse(System.getenv("HOSTS"), directory.resolve("hosts"));
    }

    void start() throws IOException {
        Debian.succeed(TIMEOUT, ".ci/packages", "docker-registry", "gh");
        Debian.succeed(TIMEOUT, "git", "clone", "-q", ".", checkout().toString());
        Debian.succeed(3_600, "env", hosts, ".ci/docker-hosts", "up", NAME, "10.8.0.1");
        Files.writeString(directory.resolve("registry.yml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: %1$s/registry}}
                http: {addr: "127.0.0.1:5000"}
                auth: {htpasswd: {realm: registry, path: %1$s/logins}}
                """.formatted(directory));
        sh("""
                perl -e 'print "$ENV{GITHUB_ACTOR}:", crypt($ENV{REGISTRY_TOKEN}, q($2b$04$) . "." x 22), "\\n"' >../logins
                mkdir ../gh ../published
                echo "http_unix_socket: $PWD/../github.sock" >../gh/config.yml
                setsid docker-registry serve ../registry.yml >../registry.log 2>&1 </dev/null &
                setsid python3 -B src/test/resources/docker/github.py ../github.sock ../published >../github.log 2>&1 </dev/null &
                until [ -S ../github.sock ] && curl -s --noproxy '*' -o /dev/null "$REGISTRY/v2/"; do sleep 0.2; done
                """);
    }

    Path checkout() {
        return directory.resolve("checkout");
    }

    /** What the stand-in for GitHub's API has got. */
    Path published() {
        return directory.resolve("published");
    }

    /** Runs a script in the clone, on the host. */
    Debian.Ended run(String script) {
        return Debian.run(
                TIMEOUT,
                "env",
                hosts,
                ".ci/docker-hosts",
                "in",
                NAME,
                "bash",
                "-ec",
                "cd \"$0\"\n" + VARIABLES + script,
                checkout().toString());
    }

    /** The same for a script that has to succeed. */
    String sh(String script) {
        Debian.Ended ended = run(script);
        assertThat(ended.exit()).as("%s%n%s", script, ended.said()).isZero();
        return ended.said().strip();
    }

    @Override
    public void close() {
        Debian.succeed(300, "env", hosts, ".ci/docker-hosts", "down");
    }
}
