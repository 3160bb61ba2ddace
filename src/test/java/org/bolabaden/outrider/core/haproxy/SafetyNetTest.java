package org.bolabaden.outrider.core.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.RenderedHaproxy.get;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** HAProxy's own check in the built-in templates removes dead servers, but none that passes Outrider's check. */
@Tag("slow")
@GuardsOrWrites
class SafetyNetTest {
    private static final String PAGE = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n";

    @RegisterExtension
    private final WebServers web = new WebServers();

    @EachHaproxy
    void aServerThatAnswersOverHttpStaysInWhateverItSaysFirst(HaproxyVersion version) throws Exception {
        String hints = "HTTP/1.1 103 Early Hints\r\nLink: </app.css>; rel=preload; as=style\r\n\r\n";
        String longHeaders = "X-Long: " + "x".repeat(7_000) + "\r\n";
        try (TestingHttpServer early = saying(hints + PAGE + "\r\npage\n");
                TestingHttpServer wordy = saying(PAGE + longHeaders.repeat(3) + "\r\npage\n");
                TestingHttpServer login = saying(PAGE.replace("200 OK", "401 No") + "\r\npage\n");
                RenderedHaproxy haproxy =
                        web.haproxy(version, """
                        http:
                          early.example.org: {backends: [{host: 127.0.0.1, port: %d}]}
                          wordy.example.org: {backends: [{host: 127.0.0.1, port: %d}]}
                          login.example.org:
                            check: {path: "/it's?a=%%41", expect: {status: "401"}}
                            backends: [{host: 127.0.0.1, port: %d}]
                        """.formatted(early.port(), wordy.port(), login.port()))) {
            for (String service : List.of("early", "wordy", "login")) {
                assertThat(checked(haproxy, service + ".example.org")).isEqualTo("UP L7OK");
            }
            assertThat(get(web.port, "early.example.org", "/")).contains("page");
            assertThat(get(web.port, "login.example.org", "/")).contains("page");
        }
    }

    @EachHaproxy
    void aCertificateThatNamesAnAddressAloneIsAccepted(HaproxyVersion version) throws Exception {
        int port = FreePorts.next();
        Path both = HaproxyFiles.certificate(web.directory, "nobody", "IP:127.0.0.1");
        String page = "http-request return status 200 content-type text/plain string page";
        try (HaproxyProcess server = HaproxyProcess.of(version)
                        .section(
                                "listen tls", List.of("mode http", "bind 127.0.0.1:" + port + " ssl crt " + both, page))
                        .start();
                RenderedHaproxy haproxy =
                        web.haproxy(version, """
                        http:
                          far.example.org:
                            tls: {ca: %s}
                            backends: [{url: "https://127.0.0.1:%d"}]
                        """.formatted(web.directory.resolve("certificate.pem"), port))) {
            assertThat(checked(haproxy, "far.example.org")).isEqualTo("UP L6OK");
            assertThat(get(web.port, "far.example.org", "/")).contains("page");
            assertThat(server.pid()).isPositive();
        }
    }

    @EachHaproxy
    void aServerThatTakesConnectionsAndSaysNothingIsOut(HaproxyVersion version) throws Exception {
        try (TestingHttpServer mute = saying("");
                RenderedHaproxy haproxy = web.haproxy(version, """
                        http:
                          mute.example.org: {backends: [{host: 127.0.0.1, port: %d}]}
                        """.formatted(mute.port()))) {
            assertThat(checked(haproxy, "mute.example.org")).startsWith("DOWN");
        }
    }

    /** The status of a service's only server once HAProxy has made up its mind. */
    private static String checked(RenderedHaproxy haproxy, String service) {
        return Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .until(() -> status(haproxy, service), SafetyNetTest::decided);
    }

    private static String status(RenderedHaproxy haproxy, String service) throws IOException {
        String response = haproxy.runtime().ask(ProxyStats.servers(service)).getFirst();
        ResponseTableCursor server =
                ResponseTableCursor.before(response.lines().toList(), ',', "status", "check_status");
        assertThat(server.next()).isTrue();
        return server.text("status") + " " + server.text("check_status");
    }

    private static boolean decided(String status) {
        return status.matches("UP L[67]OK|DOWN .*");
    }

    private static TestingHttpServer saying(String response) {
        return TestingHttpServer.answering(TestingHttpServer.raw(response));
    }
}
