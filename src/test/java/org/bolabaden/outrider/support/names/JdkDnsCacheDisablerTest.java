package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.bolabaden.outrider.core.config.LocalHostnameReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JdkDnsCacheDisablerTest {
    /** A program that begins as Outrider does, and prints for how long the JDK keeps names. */
    static final class Program {
        public static void main(String... args) throws ReflectiveOperationException {
            JdkDnsCacheDisabler.switchOff(LocalHostnameReader.read().value());
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            System.out.print(policy.getMethod("get").invoke(null) + " "
                    + policy.getMethod("getNegative").invoke(null));
        }
    }

    @Test
    void theJdkKeepsNeitherAddressesNorFailures() throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-exports=java.base/sun.net=ALL-UNNAMED",
                        "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("0 0");
        assertThat(program.waitFor()).isZero();
    }
}
