package org.bolabaden.outrider.features.outputs.haproxy.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Test;

/** A tcp service whose port another program of this machine holds. */
class OccupiedPortsTest {
    private static final String TEMPLATE = "builtin:haproxy-tcp";

    private final List<Event> events = new ArrayList<>();
    private final OccupiedPorts ports = new OccupiedPorts(new NetworkNamespaceCheck(OptionalLong::empty), events::add);

    @Test
    void theOthersAreServedWithoutIt() throws Exception {
        int taken;
        int free = FreePorts.next();
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            taken = other.getLocalPort();
            String text = rendered(taken, free, "");
            assertThat(text)
                    .contains("# Port " + taken + " is not bound: another program holds it.", "bind 127.0.0.1:" + free)
                    .doesNotContain("bind 127.0.0.1:" + taken);
            rendered(taken, free, text);
            assertThat(events)
                    .as("told once")
                    .singleElement()
                    .satisfies(event ->
                            assertThat(event.toString()).contains("port_not_bound", "redis", String.valueOf(taken)));
            assertThat(rendered(taken, free, "  bind 127.0.0.1:" + taken + "\n"))
                    .as("HAProxy itself holds it")
                    .contains("bind 127.0.0.1:" + taken);
        }
        assertThat(rendered(taken, free, "")).contains("bind 127.0.0.1:" + taken);
    }

    @Test
    void aProgramThatRestartsKeepsItsPortAlsoOverARestartOfOutrider() throws Exception {
        int taken = FreePorts.next();
        int free = FreePorts.next();
        String text;
        try (var _ = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
            text = rendered(taken, free, "");
        }
        OccupiedPorts restarted = new OccupiedPorts(new NetworkNamespaceCheck(OptionalLong::empty), events::add);

        assertThat(rendered(restarted, taken, free, text)).isEqualTo(text).doesNotContain("bind 127.0.0.1:" + taken);
    }

    @Test
    void aHaproxyWhoseProcessIsHiddenSharesOurPortsIfItsListenerIsSeen() throws Exception {
        OccupiedPorts hidden =
                new OccupiedPorts(new NetworkNamespaceCheck(() -> OptionalLong.of(Integer.MAX_VALUE)), events::add);
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        try (ServerSocket other = new ServerSocket(0, 1, loopback);
                ServerSocket haproxy = new ServerSocket(0, 1, loopback)) {
            int taken = other.getLocalPort();
            int free = FreePorts.next();

            assertThat(rendered(hidden, taken, free, "  bind 127.0.0.1:" + haproxy.getLocalPort() + "\n"))
                    .contains("# Port " + taken + " is not bound", "bind 127.0.0.1:" + free);
            assertThat(rendered(hidden, taken, free, "  bind 127.0.0.1:" + free + "\n"))
                    .as("HAProxy has a network of its own")
                    .contains("bind 127.0.0.1:" + taken);
            assertThat(rendered(
                            hidden,
                            taken,
                            free,
                            "  bind 127.0.0.1:" + haproxy.getLocalPort() + "\n  bind *:" + taken + "\n"))
                    .as("HAProxy itself holds it, at all addresses")
                    .contains("bind 127.0.0.1:" + taken);
        }
    }

    private String rendered(int taken, int free, String file) throws Exception {
        return rendered(ports, taken, free, file);
    }

    private static String rendered(OccupiedPorts ports, int taken, int free, String file) throws Exception {
        HaproxyModel haproxy = TestModels.haproxy(false, "", "", ":80", "127.0.0.1");
        TemplateModel model = TestModels.model(
                haproxy, List.of(), List.of(TestModels.service("redis", taken), TestModels.service("mail", free)));
        PreviousOutput earlier =
                new PreviousOutput(TEMPLATE, Path.of("/nowhere/a.cfg"), Optional.of(file), List::of, false);
        return new Renderer().render(TEMPLATE, ports.leftOut(model, earlier));
    }
}
