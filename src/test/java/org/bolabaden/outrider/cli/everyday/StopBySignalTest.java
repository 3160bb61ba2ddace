package org.bolabaden.outrider.cli.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StopBySignalTest {
    @Test
    void theExitCodeIsZeroEvenIfAnotherHookEndsTheWorkBeforeOursHasStarted() throws Exception {
        String java = ProcessHandle.current().info().command().orElseThrow();
        Process program = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), WithManyHooks.class.getName())
                .start();
        try {
            assertThat(program.inputReader().readLine()).isEqualTo("working");

            program.toHandle().destroy();

            assertThat(program.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(program.exitValue()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }

    /** A program with so many shutdown hooks that end its work, that one of them starts long before Outrider's own. */
    static final class WithManyHooks {
        private WithManyHooks() {}

        static void main() {
            Semaphore stop = new Semaphore(0);
            for (int hook = 0; hook < 2000; hook++) {
                Runtime.getRuntime().addShutdownHook(new Thread(stop::release));
            }
            RunCommand.endingCleanly(System.err, stopRequested -> {
                System.out.println("working");
                stop.acquireUninterruptibly();
                return 0;
            });
        }
    }
}
