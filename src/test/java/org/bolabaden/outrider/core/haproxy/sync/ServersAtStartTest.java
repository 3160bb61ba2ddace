package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.desired.BackendServerLines;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.ServerModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The built-in template gives some servers another line at a start of HAProxy than at a reload. */
@Tag("slow")
class ServersAtStartTest {
    private static final String EARLIER = "172.18.0.9";

    /**
     * The file was rendered while the name had another address. The server is disabled, so HAProxy connects to neither.
     */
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
                "test",
                false);
        return backend(server);
    }

    private static String backend(ServerModel server) throws TemplateException {
        String text = new Renderer().render("builtin:haproxy-tcp", TestModels.model(server, "db"));
        return text.substring(text.indexOf("defaults outrider:tcp"), text.indexOf("frontend fe:db"))
                + text.substring(text.indexOf("backend db from"));
    }

    @EachHaproxy
    void aHaproxyThatStartsLooksTheNameUpAndOneThatReloadsTakesTheAddress(HaproxyVersion version) throws Exception {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section(backend(), List.of())
                .start()) {
            assertThat(haproxy.server("db", "app").address().orElseThrow().isLoopbackAddress())
                    .isTrue();

            await().pollInterval(Duration.ofMillis(500)).ignoreExceptions().untilAsserted(() -> {
                // A master that is still starting ignores the signal.
                Optional<InetAddress> address = haproxy.server("db", "app").address();
                if (address.orElseThrow().isLoopbackAddress()) {
                    haproxy.reload();
                }
                assertThat(address).hasValue(InetAddress.ofLiteral(EARLIER));
            });
        }
    }

    @EachHaproxy
    void aSingleCopyGetsNoClientAfterAStartUntilOutriderEndsTheWaitOrReloads(HaproxyVersion version) throws Exception {
        int port = FreePorts.next();
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section(backend(singleCopyAt(port)), List.of())
                .frontend("clients", "db")
                .section(
                        "frontend app",
                        List.of("mode http", "bind 127.0.0.1:" + port, "http-request return status 200"))
                .start()) {
            assertThat(isServed(haproxy)).isFalse();

            haproxy.runtime().request(StartupTrafficGate.END);
            await().atMost(Duration.ofSeconds(20)).until(() -> isServed(haproxy));

            long first = haproxy.read().worker().pid();
            await().pollInterval(Duration.ofMillis(500)).ignoreExceptions().until(() -> {
                boolean reloaded = haproxy.read().worker().pid() != first;
                if (!reloaded) {
                    haproxy.reload();
                }
                return reloaded;
            });
            await().atMost(Duration.ofSeconds(20)).until(() -> isServed(haproxy));
        }
    }

    @EachHaproxy
    void aSingleSiteWaitsLikeAPortAndNeedsNoOutriderToLetItsServerIn(HaproxyVersion version) throws Exception {
        int port = FreePorts.next();
        String text = new Renderer().render("builtin:haproxy-http", TestModels.site(singleCopyAt(port), "db"));
        String sections = "defaults outrider:http\n  mode http\n  timeout connect 5s\n  timeout server 5s\n"
                + text.substring(text.indexOf(".if !defined(HAPROXY_MWORKER_REEXEC)"));
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .section(sections, List.of())
                .frontend("clients", "db")
                .section(
                        "frontend app",
                        List.of("mode http", "bind 127.0.0.1:" + port, "http-request return status 200"))
                .start()) {
            assertThat(answer(haproxy)).contains(" 503");

            haproxy.runtime().request(StartupTrafficGate.END);
            await().atMost(Duration.ofSeconds(20)).until(() -> answer(haproxy).contains(" 200"));
        }
    }

    private static ServerModel singleCopyAt(int port) {
        return new ServerModel(
                "app",
                "127.0.0.1",
                "127.0.0.1",
                true,
                false,
                port,
                "n1",
                true,
                false,
                true,
                false,
                "ready",
                100,
                100,
                "",
                false,
                "",
                "test",
                true);
    }

    private static boolean isServed(HaproxyProcess haproxy) {
        return !answer(haproxy).isEmpty();
    }

    /** Returns the beginning of the response; empty if the client is refused. */
    private static String answer(HaproxyProcess haproxy) {
        try (Socket client = new Socket("127.0.0.1", haproxy.port("clients"))) {
            client.setSoTimeout(10_000);
            client.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
        } catch (IOException refused) {
            return "";
        }
    }

    @Test
    void theTwoLinesCountAsOneServer() throws TemplateException {
        BackendServerLines read = BackendServerLines.byBackend(backend()).get("db");

        assertThat(read.servers()).extracting(BackendServerLines.Line::host).containsExactly(EARLIER);
        assertThat(read.conditional()).isFalse();
    }
}
