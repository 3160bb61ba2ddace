package org.bolabaden.outrider.features.outputs.haproxy.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A port without an address is bound for IPv4, and for IPv6 unless another program has it there. */
class TemplateEnvironmentTest {
    private static final String OURS = "# Rendered by Outrider from the http services\n";

    @BeforeEach
    void needsIpv6() {
        assumeTrue(Files.exists(Path.of("/proc/self/net/if_inet6")), "a machine with IPv6");
    }

    @Test
    void aPortAloneIsBoundForBothFamiliesAndAnAddressStaysAsItIs() throws Exception {
        int port = FreePorts.next();

        assertThat(binds(":" + port, "", false)).containsExactly(":" + port, "[::]:" + port + " v6only");
        assertThat(binds("*:" + port, "", false)).containsExactly("*:" + port);
        assertThat(binds("10.8.0.1:" + port, "", false)).containsExactly("10.8.0.1:" + port);
    }

    @Test
    void aPortOnWhichAnotherProgramListensForIpv6IsLeftToItUntilAForcedRendering() throws Exception {
        int port;
        String said;
        try (ServerSocket other = new ServerSocket()) {
            other.bind(new InetSocketAddress("::1", 0));
            port = other.getLocalPort();
            said = "# Another program listens on [::]:" + port + ": only IPv4";

            assertThat(binds(":" + port, OURS, false)).containsExactly(":" + port);
            assertThat(binds(":" + port, OURS + "  bind [::]:" + port + " v6only\n", false))
                    .as("that is HAProxy itself")
                    .hasSize(2);
        }
        assertThat(binds(":" + port, OURS + said, false)).as("it may come back").hasSize(1);
        assertThat(binds(":" + port, OURS + said, true)).hasSize(2);
    }

    @Test
    void aPortThatOnlyTheOtherBuiltInFileBindsIsNotTakenForAnotherPrograms() throws Exception {
        try (ServerSocket haproxy = new ServerSocket()) {
            haproxy.bind(new InetSocketAddress("::1", 0));
            int port = haproxy.getLocalPort();

            assertThat(completed("builtin:haproxy-tcp", ":" + port, OURS, false)
                            .ipv6()
                            .taken())
                    .doesNotContain(port);
            assertThat(completed("builtin:haproxy-http", ":" + port, OURS, false)
                            .ipv6()
                            .taken())
                    .contains(port);
        }
    }

    @Test
    void whoListensForIpv6IsReadFromTheKernelsTable() {
        assertThat(TemplateEnvironment.listeners(List.of(
                        "  sl  local_address                         remote_address                   "
                                + "     st tx_queue",
                        "   0: 00000000000000000000000000000000:0050"
                                + " 00000000000000000000000000000000:0000 0A 00000000:0",
                        "   1: 0000000000000000FFFF00000100007F:0051"
                                + " 00000000000000000000000000000000:0000 0A 00000000:0",
                        "   2: 00000000000000000000000001000000:0052"
                                + " 00000000000000000000000001000000:CAFE 01 00000000:0")))
                .containsExactly(80);
    }

    private static List<String> binds(String httpBind, String file, boolean force) {
        return completed("", httpBind, file, force).httpBinds();
    }

    private static HaproxyModel completed(String input, String httpBind, String file, boolean force) {
        HaproxyModel haproxy = TestModels.haproxy(false, "", "", httpBind, "*");
        TemplateModel model = TestModels.model(haproxy, List.of(), List.of());
        return new TemplateEnvironment(OptionalLong::empty, event -> {})
                .complete(
                        model, new PreviousOutput(input, Path.of("/nowhere/a.cfg"), Optional.of(file), List::of, force))
                .haproxy();
    }
}
