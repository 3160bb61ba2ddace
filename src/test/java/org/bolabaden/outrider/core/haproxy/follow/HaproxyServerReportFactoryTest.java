package org.bolabaden.outrider.core.haproxy.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HaproxyServerReportFactoryTest {
    /**
     * The server takes the connection and never says the expected text, so each check of HAProxy's runs into its
     * timeout.
     */
    @ParameterizedTest
    @CsvSource({
        "V2_6, string role:master, DECLINED, ROLE",
        "V3_4, string role:master, DECLINED, ROLE",
        "V2_6, rstring role:master, DECLINED, PERHAPS_ROLE",
        "V3_4, rstring role:master, DECLINED, PERHAPS_ROLE",
        "V3_4, binary 66, DECLINED, PERHAPS_ROLE",
        "V3_4, string +PONG, FAILED, PERHAPS_ROLE"
    })
    void aReportStaysTheSameWhileTheNextCheckRuns(
            HaproxyVersion version,
            String expected,
            HaproxyServerReport.Outcome response,
            HaproxyServerReport.Purpose request)
            throws IOException {
        ServerRef ref = new ServerRef("redis", "one");
        try (ServerSocket server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
                HaproxyProcess haproxy = HaproxyProcess.of(version)
                        .backend(
                                "redis",
                                "option tcp-check",
                                "tcp-check expect " + expected,
                                "server one 127.0.0.1:" + server.getLocalPort() + " check inter 300ms")
                        .frontend("in", "redis")
                        .start()) {
            HaproxyServerReport between = new HaproxyServerReportFactory(
                            when(haproxy, ref, "L7TOUT"), HaproxyCheckTimings.NONE)
                    .of(ref, Optional.empty())
                    .orElseThrow();

            assertThat(between.outcome()).isEqualTo(response);
            assertThat(between.purpose()).isEqualTo(request);
            assertThat(new HaproxyServerReportFactory(when(haproxy, ref, "* L7TOUT"), HaproxyCheckTimings.NONE)
                            .of(ref, Optional.of(between)))
                    .contains(between);
        }
    }

    private static ActualState when(HaproxyProcess haproxy, ServerRef ref, String status) {
        return await().until(
                        haproxy::read,
                        read -> read.serverStats().get(ref).checkStatus().equals(status)
                                && !read.servers().get(ref).serving());
    }
}
