package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.sessions.HoldTable;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.OneAtATimeModel;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The rendered hold in real HAProxies. The test asks as Traefik does, and a frontend in Traefik's place tells what came
 * back.
 */
@Tag("slow")
class HoldInHaproxyTest {
    private static final String KEY = "0123456789abcdef";
    private static final String HOLD = "a-hold";
    private static final String CLIENT = "2001:db8::7";
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final int listener = FreePorts.next();
    private final int traefik = FreePorts.next();

    @AutoClose
    private final Opened opened = new Opened();

    private HaproxyProcess haproxy;
    private HoldTable table;

    private void start(HaproxyVersion version) throws Exception {
        List<HopModel.Backend> none = List.of();
        HopModel hop = new HopModel(
                "127.0.0.1:" + listener,
                KEY,
                "Outrider secret",
                "",
                "",
                "",
                List.of(),
                none,
                none,
                none,
                none,
                List.of(),
                OneAtATimeModel.NONE,
                List.of());
        haproxy = opened.add(HaproxyProcess.of(version)
                .masterWorker()
                .section(RenderedHop.of(hop, directory).replace("maxconn 300", "maxconn 1500"), List.of())
                .section(
                        "frontend traefik from outrider:hop",
                        List.of(
                                "bind 127.0.0.1:" + traefik + " accept-proxy",
                                "http-request return hdr at %[date(0,ms)] hdr version %[fc_http_major] hdr visitor %[src] hdr mark %[req.fhdr(proxy-authenticate)]"
                                        + " hdr chain %[req.fhdr(x-forwarded-for)] hdr to %[req.fhdr(x-outrider-to)]"))
                .start());
        table = new HoldTable(haproxy.runtime());
    }

    private static Instant in(Duration time) {
        return Instant.now().plus(time);
    }

    private Socket send(String key, Duration limit) throws IOException {
        return send(key, limit, "http");
    }

    private Socket send(String key, Duration limit, String server) throws IOException {
        return send(
                "%s/%s/%s/%d/1000/%s/127.0.0.1/%d"
                        .formatted(key, HopBackendNames.HOLD, HOLD, in(limit).getEpochSecond(), server, traefik),
                CLIENT);
    }

    private Socket send(String to, String client) throws IOException {
        Socket socket = opened.add(new Socket(InetAddress.getLoopbackAddress(), listener));
        socket.setSoTimeout(60_000);
        new HttpMessage(
                        "POST / HTTP/1.1",
                        Map.of(
                                "Host",
                                "shop.test",
                                "X-Forwarded-For",
                                "10.8.0.50, " + client,
                                HopBackendNames.HEADER,
                                to),
                        "an order")
                .writeTo(socket.getOutputStream());
        return socket;
    }

    private static HttpMessage answer(Socket socket) throws IOException {
        return HttpMessage.readFrom(socket.getInputStream(), false);
    }

    private void awaitWaiting(long requests) {
        await().ignoreExceptions().until(() -> table.counts(HOLD).waited() == requests);
    }

    @ParameterizedTest
    @EnumSource(names = {"V3_2", "V3_4"})
    void aRequestWaitsThroughAReloadAndComesBackAsItCame(HaproxyVersion version) throws Exception {
        start(version);
        table.keep(HOLD, in(LONG));
        Socket client = send(KEY, LONG);
        awaitWaiting(1);

        String old = haproxy.byHand("show info typed")
                .lines()
                .filter(line -> line.contains(".Pid."))
                .findFirst()
                .orElseThrow();
        haproxy.reload();
        await().ignoreExceptions()
                .until(() -> haproxy.byHand("show info typed"), info -> info.contains(".Pid.") && !info.contains(old));
        awaitWaiting(1);
        assertThat(client.getInputStream().available()).isZero();
        table.release(HOLD);

        assertThat(answer(client).headers())
                .containsEntry("visitor", CLIENT)
                .containsEntry("chain", "10.8.0.50")
                .containsEntry("mark", HopHeaders.RELEASED)
                .doesNotContainKey("to");
        assertThat(answer(send(KEY, LONG, "http:h2")).header("version")).isEqualTo("2");
        assertThat(table.counts(HOLD).maxWait()).isPositive();
        assertThat(table.counts(HOLD).failed()).isZero();
        assertThat(answer(send("another-key", LONG)).firstLine()).contains(" 403 ");
    }

    @Test
    void pastTheLimitClientsGetThePageUntilTheLeaseRunsOut() throws Exception {
        start(HaproxyVersion.V3_2);
        table.keep(HOLD, in(LONG));

        HttpMessage page = answer(send(KEY, Duration.ofSeconds(2)));

        assertThat(page.firstLine()).contains(" 503 ");
        assertThat(page.header("retry-after")).isEqualTo("120");
        assertThat(page.body()).contains("Down for maintenance");
        assertThat(table.counts(HOLD).turnedAway()).isOne();

        table.keep(HOLD, in(Duration.ofSeconds(2)));
        assertThat(answer(send(KEY, LONG)).firstLine()).contains(" 200 ");
        assertThat(answer(send(KEY, LONG.negated())).firstLine()).contains(" 200 ");
    }

    @Test
    void aRequestWhoseClientHasLeftIsNotSentOn() throws Exception {
        start(HaproxyVersion.V3_2);
        table.keep(HOLD, in(LONG));
        Socket client = send(KEY, LONG);
        awaitWaiting(1);

        client.shutdownOutput();

        assertThat(answer(client).firstLine()).contains(" 403 ");
        await().until(() -> table.counts(HOLD).failed() == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"V3_2", "V3_4"})
    void releasedRequestsLeaveAFewAtATimeAndEachCountsUntilItHasItsAnswer(HaproxyVersion version) throws Exception {
        start(version);
        table.keep(HOLD, in(LONG));
        ServerSocket busy = opened.add(new ServerSocket(0, 500, InetAddress.getLoopbackAddress()));
        for (int request = 0; request < 200; request++) {
            send(
                    "%s/%s/%s/%d/300/http/127.0.0.1/%d"
                            .formatted(KEY, HopBackendNames.HOLD, HOLD, in(LONG).getEpochSecond(), busy.getLocalPort()),
                    CLIENT);
        }
        awaitWaiting(200);

        Instant released = Instant.now();
        table.release(HOLD);
        List<Socket> arrived = new ArrayList<>();
        while (arrived.size() < 200) {
            arrived.add(opened.add(busy.accept()));
        }

        assertThat(released.until(Instant.now())).isGreaterThan(Duration.ofMillis(1_700));
        assertThat(table.counts(HOLD)).returns(200L, HoldTable.Counts::open).returns(0L, HoldTable.Counts::failed);
        for (Socket socket : arrived) {
            HttpMessage.answer(arrived.indexOf(socket) < 3 ? 502 : 200, Map.of(), "")
                    .writeTo(socket.getOutputStream());
        }
        await().until(() -> table.counts(HOLD).open() == 0);
        assertThat(table.counts(HOLD).failed()).isEqualTo(3);
    }

    @Test
    void aRequestThatFindsNoRouterOfItsOwnGetsThePageAndIsCounted() throws Exception {
        start(HaproxyVersion.V3_2);
        table.release(HOLD);

        HttpMessage page = answer(
                send("%s/%s/%s/0/0/http/127.0.0.1/%d".formatted(KEY, HopBackendNames.HOLD, HOLD, traefik), CLIENT));

        assertThat(page.body()).contains("Down for maintenance");
        assertThat(table.counts(HOLD).turnedAway()).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"V3_2", "V3_4"})
    void underARateLimitEachClientsRequestsLeaveInTurnAfterItsBurst(HaproxyVersion version) throws Exception {
        start(version);
        table.keep(HOLD, in(LONG));
        // A request every two seconds, and two at once.
        String to = "%s/%s/%s/%d/300/http/127.0.0.1/%d/2000000/2000000/shop:"
                .formatted(KEY, HopBackendNames.HOLD, HOLD, in(LONG).getEpochSecond(), traefik);
        List<Socket> eager = List.of(send(to, CLIENT), send(to, CLIENT), send(to, CLIENT), send(to, CLIENT));
        Socket other = send(to, "198.51.100.9");
        awaitWaiting(5);

        table.release(HOLD);

        await().until(() -> table.queued(HOLD) == 2);
        List<Long> times = new ArrayList<>();
        for (Socket socket : eager) {
            times.add(Long.parseLong(answer(socket).header("at")));
        }
        Collections.sort(times);
        assertThat(times.get(2) - times.getFirst()).isGreaterThan(1_500);
        assertThat(times.get(3) - times.getFirst()).isGreaterThan(3_500);
        assertThat(Long.parseLong(answer(other).header("at"))).isLessThan(times.get(2));
        assertThat(table.queued(HOLD)).isZero();
    }

    @Test
    void aRequestTooManyGetsThePageAtOnce() throws Exception {
        start(HaproxyVersion.V3_2);
        table.keep(HOLD, in(LONG));
        for (int request = 0; request < SiteHold.MAX_WAITING; request++) {
            send(KEY, LONG);
        }
        awaitWaiting(SiteHold.MAX_WAITING);

        assertThat(answer(send(KEY, LONG)).body()).contains("Down for maintenance");
        assertThat(table.counts(HOLD).waited()).isEqualTo(SiteHold.MAX_WAITING);
    }

    @EachHaproxy
    void onlyAHaproxyWithPauseHasTheTable(HaproxyVersion version) throws Exception {
        start(version);

        assertThat(table.exists())
                .isEqualTo(table.tooOld().isEmpty())
                .isEqualTo(version.compareTo(HaproxyVersion.V3_2) >= 0);
    }
}
