package org.bolabaden.outrider.damage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;

/** What the owner of a set-up does to its programs. */
final class Owner {
    // Outrider notices a changed file within two seconds.
    private static final Duration NOTICED = Duration.ofSeconds(3);

    private Owner() {}

    static void signalAll(Daemon program, String signal) {
        ProcessHandle.of(program.pid()).stream()
                .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                .forEach(process -> signal(process.pid(), signal));
    }

    static void reload(Daemon haproxy) {
        if (haproxy.isRunning()) {
            signal(haproxy.pid(), "USR2");
        } else {
            haproxy.start();
        }
    }

    private static void signal(long pid, String signal) {
        Pki.Programs.run(Path.of("."), "sh", "-c", "kill -" + signal + " " + pid);
    }

    /** Follows an edit of watcher.yaml: restarts an Outrider that has ended, or that asks for it. */
    static void restartIfNeeded(NodeOutrider outrider) {
        int logged = outrider.log().length();
        if (Wait.until(NOTICED, () -> !outrider.isRunning() || outrider.log().indexOf("restart_needed", logged) >= 0)) {
            outrider.restart();
            Wait.until(
                    Rig.TIMEOUT,
                    () -> !outrider.isRunning() || outrider.get("/health/live").status() != 0);
        }
    }
}
