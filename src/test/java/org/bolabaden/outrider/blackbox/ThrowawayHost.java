package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.support.process.Programs;

/** A copy of this Debian host, in namespaces of its own. What is installed or started there ends with it. */
final class ThrowawayHost implements AutoCloseable {
    private static final int BUILD_SECONDS = 1_200;

    private final Process namespaces;
    private final long init;
    private final int apiPort = Sidecar.freePort();

    /** Commands run in {@code home}, which is the one directory whose changes stay. */
    ThrowawayHost(Path home) throws IOException {
        Debian.needRoot();
        Debian.need("unshare", "util-linux");
        namespaces = new ProcessBuilder("bash", "src/test/resources/deployment/throwaway-host.sh", home.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(namespaces.inputReader().readLine()).isEqualTo("ready");
        init = namespaces.children().findFirst().orElseThrow().pid();
    }

    /** Runs the commands as root, and returns their output. Fails unless all succeed. */
    String sh(String commands) {
        return Debian.succeed(BUILD_SECONDS, inside(commands));
    }

    /** Returns the output of a command, whatever its exit code. */
    String output(String command) {
        return Debian.run(120, inside(command)).said();
    }

    /** Starts a command that runs until the host ends. */
    Process start(String command, Path log) throws IOException {
        return new ProcessBuilder(inside("exec " + command))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Returns the path by which the test reaches a file of the host. */
    Path file(String path) {
        return Path.of("/proc/" + init + "/root" + path);
    }

    private String[] inside(String commands) {
        return new String[] {
            "nsenter",
            "--target=" + init,
            "--mount",
            "--pid",
            "env",
            "--chdir=/mnt",
            "--unset=OUTRIDER_ARTEFACT",
            "--unset=TMPDIR",
            "PATH=" + Programs.DEBIAN_PATH,
            // The network is the machine's, where the default port may be taken.
            "OUTRIDER_API_LISTEN=127.0.0.1:" + apiPort,
            "bash",
            "-ec",
            commands
        };
    }

    @Override
    public void close() throws IOException {
        namespaces.getOutputStream().close();
        namespaces.onExit().join();
    }
}
