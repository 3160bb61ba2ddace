package org.bolabaden.outrider.apply.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.apply.render.engine.Renderer;
import org.bolabaden.outrider.apply.render.engine.TemplateException;
import org.bolabaden.outrider.apply.render.model.ServerModel;
import org.bolabaden.outrider.apply.render.model.TestModels;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The file was rendered while a backend's name had another address. The server is disabled, so HAProxy connects to neither. */
@Tag("slow")
class LookedUpAddressTest {
    private static final String EARLIER = "172.18.0.9";

    private static String backend() throws TemplateException {
        ServerModel server = new ServerModel(
                "app",
                "localhost",
                EARLIER,
                true,
                false,
                80,
                "n1",
                false,
                false,
                false,
                false,
                "maint",
                0,
                100,
                "",
                false,
                "",
                "test");
        String text = new Renderer().render("builtin:haproxy-tcp", TestModels.model(server, "db"));
        return text.substring(text.indexOf("defaults outrider:tcp"), text.indexOf("frontend fe:db"))
                + text.substring(text.indexOf("backend db from"));
    }

    @ParameterizedTest
    @EnumSource(HaproxyVersion.class)
    void aHaproxyThatStartsLooksTheNameUpAndOneThatReloadsTakesTheAddress(HaproxyVersion version) throws Exception {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section(backend(), List.of())
                .start()) {
            assertThat(haproxy.server("db", "app").address().orElseThrow().isLoopbackAddress())
                    .isTrue();

            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        // A master that is still starting ignores the signal.
                        Optional<InetAddress> address =
                                haproxy.server("db", "app").address();
                        if (address.orElseThrow().isLoopbackAddress()) {
                            haproxy.reload();
                        }
                        assertThat(address).hasValue(InetAddress.ofLiteral(EARLIER));
                    });
        }
    }

    @Test
    void theTwoLinesCountAsOneServer() throws TemplateException {
        ConfiguredServers read = ConfiguredServers.byBackend(backend()).get("db");

        assertThat(read.servers()).extracting(ConfiguredServers.Line::host).containsExactly(EARLIER);
        assertThat(read.conditional()).isFalse();
    }
}
