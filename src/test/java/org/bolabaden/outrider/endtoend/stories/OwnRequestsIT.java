package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** All containers run on alder and have no clients. birch must come to the same verdict. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class OwnRequestsIT {
    private static final Map<String, Integer> STATUS = new ConcurrentHashMap<>(Map.of("rpc", 501));
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
    private static final Map<String, WebServer> SERVERS = new HashMap<>();
    private static final Semaphore AUTH_SERVER = new Semaphore(1);

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);

        // An installed Traefik cannot read the test's files, so it gets the CA as text.
        String options = PassthroughSites.tlsOptions(fleet)
                .replace(
                        fleet.pki().ca().toString(),
                        '"' + Files.readString(fleet.pki().ca()).replace("\n", "\\n") + '"');
        fleet.nodes().forEach(node -> node.label("visitors", options));
        Stream.of("forum", "shop", "rpc", "unit").forEach(OwnRequestsIT::run);
        run(
                "admin",
                "traefik.http.routers.admin.middlewares=staff",
                "traefik.http.middlewares.staff.basicauth.users=" + AuthServer.BASIC_USER);
        run("office", "traefik.http.routers.office.tls.options=visitors@file");
        run("hook", Sites.rule("hook") + " && Path(`/deploy`)");
        run("shy", "outrider.check=off");
        run("api", "outrider.check=/health");
        run(
                "photos",
                "traefik.http.routers.photos.middlewares=sso",
                "traefik.http.middlewares.sso.forwardauth.address=http://127.0.0.1:9419/strict");
        alder.serve(9419, (request, connection) -> {
            AUTH_SERVER.acquireUninterruptibly();
            AUTH_SERVER.release();
            return new AuthServer().answer(request, connection);
        });
        fleet.start();
        fleet.nodes()
                .forEach(node -> eventually(() -> assertThat(Reports.headline(node))
                        .as(() -> Reports.overview(node).toString())
                        .isEqualTo("All checks pass; rpc.example.org is not verified")));
        Stream.of("forum", "admin", "office").forEach(site -> STATUS.put(site, 500));
    }

    private static void run(String site, String... labels) {
        int port = 9420 + SERVERS.size();
        SERVERS.put(site, alder.serve(port, (request, _) -> {
            REQUESTS.add(site + request.path());
            return site.equals("forum") && request.path().equals("/")
                    ? HttpMessage.answer(302, Map.of("Location", "/login"), "")
                    : HttpMessage.answer(STATUS.getOrDefault(site, 200), Map.of(), site);
        }));
        alder.docker()
                .run(
                        site,
                        Stream.concat(
                                        Stream.of(
                                                Sites.rule(site),
                                                "traefik.http.services.%s.loadbalancer.server.port=%d"
                                                        .formatted(site, port)),
                                        Stream.of(labels))
                                .toArray(String[]::new));
    }

    private static void awaitCause(String site, String cause) {
        fleet.nodes().forEach(node -> Reports.awaitCause(node, site + ".example.org", cause));
    }

    @Test
    @Order(1)
    void explainAsksAtOnce() {
        STATUS.put("shop", 500);

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(alder.outrider()
                                .run("explain", "shop.example.org")
                                .text())
                        .contains("is answered with 500"));
    }

    @Test
    @Order(2)
    void aCrashIsACrashAlthoughDockerRemovesTheContainer() {
        alder.docker().exit("unit", 1);
        alder.docker().remove("unit");

        awaitCause("unit", "down gone");
    }

    @Test
    @Order(3)
    void sitesThatBreakBehindARedirectAPasswordOrClientCertificatesAreDownWithoutAClient() {
        Stream.of("forum", "admin", "office").forEach(site -> awaitCause(site, "down visit"));
    }

    @Test
    @Order(4)
    void onlyThePagesThatMayBeAskedForWereAndAClosedPortShowsAllTheSame() {
        assertThat(REQUESTS).contains("api/health").doesNotContain("api/", "hook/deploy", "hook/", "shy/");
        awaitCause("rpc", "well unverified");

        SERVERS.get("shy").close();

        awaitCause("shy", "down service");
    }

    @Test
    @Order(5)
    void aSiteBehindAnAuthServerThatHangsIsDown() {
        AUTH_SERVER.acquireUninterruptibly();
        try {
            alder.outrider().run("explain", "photos.example.org");

            awaitCause("photos", "down visit");
        } finally {
            AUTH_SERVER.release();
        }
    }
}
