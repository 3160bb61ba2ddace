package org.bolabaden.outrider.core.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.RenderedHaproxy.get;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the built-in templates make of a registry, asked by real clients. */
@Tag("slow")
@GuardsOrWrites
class RenderedTrafficTest {
    @RegisterExtension
    private final WebServers web = new WebServers();

    @EachHaproxy
    void aHostLeadsToItsServiceAndAnUnknownOneNowhere(HaproxyVersion version) throws Exception {
        try (RenderedHaproxy haproxy =
                web.haproxy(version, """
                    http:
                      One.example.org:
                        aliases: [ALIAS.example.org]
                        backends: [{host: localhost, port: %d}, {host: 127.0.0.2, port: %d}]
                      two.example.org:
                        backends: [{host: 127.0.0.2, port: %d}]
                    """.formatted(web.local.port(), web.peer.port(), web.peer.port()))) {
            assertThat(get(web.port, "one.example.org", "/")).contains("200 OK", "local ");
            assertThat(get(web.port, "ONE.Example.ORG:8080", "/")).contains("200 OK", "local ");
            assertThat(get(web.port, "alias.example.org", "/")).contains("local ");
            assertThat(get(web.port, "two.example.org", "/")).contains("peer ");
            assertThat(get(web.port, "three.example.org", "/")).startsWith("HTTP/1.1 404 ");
            assertThat(get(web.port, "two.example.org.evil.org", "/")).startsWith("HTTP/1.1 404 ");
            assertThat(get(web.port, "www.two.example.org:" + web.port, "/a?b=c"))
                    .startsWith("HTTP/1.1 302 ")
                    .contains("location: http://two.example.org:" + web.port + "/a?b=c\r\n");
            assertThat(haproxy.read().servers()).hasSize(4);
        }
    }

    @EachHaproxy
    void aBackendIsToldWhomTheClientAskedForAndHow(HaproxyVersion version) throws Exception {
        try (RenderedHaproxy haproxy = web.haproxy(version, """
            http:
              one.example.org:
                backends: [{host: localhost, port: %d}]
            """.formatted(web.local.port()))) {
            String response = get(
                    web.port,
                    "one.example.org",
                    "/",
                    "X-Forwarded-Host: forged.example",
                    "X-Forwarded-Proto: https",
                    "X-Forwarded-For: forged",
                    "X-Real-Ip: forged",
                    "X_Real_Ip: forged",
                    "Forwarded: for=forged",
                    "X-Forwarded-Prefix: /forged",
                    "X-Forwarded-Tls-Client-Cert: forged",
                    "X-Forwarded-User: forged",
                    "X-Original-Forwarded-For: forged",
                    "X-Client-IP: forged",
                    "True-Client-IP: forged",
                    "CF-Connecting-IP: forged");

            assertThat(response.toLowerCase(Locale.ROOT))
                    .contains("x-forwarded-host: one.example.org\n")
                    .contains("x-forwarded-proto: http\n")
                    .contains("x-forwarded-port: " + web.port + "\n")
                    .contains("x-forwarded-for: 127.0.0.1\n", "x-real-ip: 127.0.0.1\n")
                    .doesNotContain("forged")
                    .contains("\nhost: one.example.org\n");
            assertThat(haproxy.read().worker().pid()).isPositive();
        }
    }

    @EachHaproxy
    void aHostThatABackendCouldReadAsAProtectedOneIsRefused(HaproxyVersion version) throws Exception {
        try (RenderedHaproxy _ = web.haproxy(version, """
                http:
                  staff.example.org: {allow: [10.8.0.0/24], backends: ['localhost:%1$d']}
                  open.example.org: {aliases: ['*.example.org', '*'], backends: ['localhost:%1$d']}
                """.formatted(web.local.port()))) {
            assertThat(get(web.port, "staff.example.org", "/")).startsWith("HTTP/1.1 403 ");
            assertThat(get(web.port, "staff.example.org:", "/")).matches("(?s)HTTP/1.1 40[03] .*");
            assertThat(List.of("open.example.org:80", "a_b.example.org.", "127.0.0.1", "[::1]", "[::1]:80"))
                    .allSatisfy(host -> assertThat(get(web.port, host, "/")).startsWith("HTTP/1.1 200 "));
            assertThat(List.of(
                            "staff.example.org,open.example.org",
                            "staff.example.org:80, open.example.org",
                            "staff.example.org:open.example.org",
                            "staff.example.org:80:80",
                            "staff.example.org \"",
                            "open@staff.example.org"))
                    .allSatisfy(host -> assertThat(get(web.port, host, "/")).startsWith("HTTP/1.1 400 "));
        }
    }

    @EachHaproxy
    void aForgedForwardedHostDoesNotPassBesideATrueOne(HaproxyVersion version) throws Exception {
        try (RenderedHaproxy _ = web.haproxy(version, """
                http:
                  one.example.org: {backends: ['localhost:%d']}
                """.formatted(web.local.port()))) {
            assertThat(List.of(", ", "\r\nX-Forwarded-Host: "))
                    .allSatisfy(between -> assertThat(get(
                                    web.port,
                                    "one.node1.example.org",
                                    "/",
                                    "X-Forwarded-Host: forged.example" + between + "one.example.org"))
                            .startsWith("HTTP/1.1 200 ")
                            .doesNotContain("forged"));
        }
    }

    @EachHaproxy
    void staticFilesAreCachedAndNothingElse(HaproxyVersion version) throws Exception {
        try (RenderedHaproxy haproxy = web.haproxy(version, """
            http:
              one.example.org: {cache: "static, 10m", backends: [{host: localhost, port: %d}]}
              all.example.org: {cache: "all, 10m", backends: [{host: localhost, port: %d}]}
            """.formatted(web.local.port(), web.local.port()))) {
            assertThat(get(web.port, "one.example.org", "/a.CSS?v=1")).contains("public, max-age=600", "local 1\n");
            assertThat(get(web.port, "one.example.org", "/a.CSS?v=1")).contains("local 1\n");
            assertThat(get(web.port, "one.example.org", "/page"))
                    .contains("local 2\n")
                    .doesNotContain("max-age");
            assertThat(get(web.port, "one.example.org", "/page")).contains("local 3\n");
            assertThat(get(web.port, "one.example.org", "/private.css")).contains("local 4\n");
            assertThat(get(web.port, "one.example.org", "/private.css")).contains("local 5\n");
            assertThat(get(web.port, "one.example.org", "/a.CSS?v=1", "Authorization: Basic eDp4"))
                    .contains("local 6\n");
            assertThat(get(web.port, "all.example.org", "/page")).contains("local 7\n");
            assertThat(get(web.port, "all.example.org", "/page")).contains("local 7\n");
            assertThat(get(web.port, "all.example.org", "/page", "Cookie: me=1"))
                    .contains("local 8\n");
            assertThat(haproxy.read().worker().pid()).isPositive();
        }
    }

    @EachHaproxy
    void plainHttpIsSentToHttpsWhereThereIsACertificate(HaproxyVersion version) throws Exception {
        int https = FreePorts.next();
        String settings = "http_bind: '127.0.0.1:%d', https_bind: '127.0.0.1:%d', certificate: %s"
                .formatted(web.port, https, HaproxyFiles.certificate(web.directory));
        try (RenderedHaproxy haproxy =
                new RenderedHaproxy(version, web.directory, settings, """
                    http:
                      localhost:
                        backends: [{host: localhost, port: %d}]
                    """.formatted(web.local.port()))) {
            assertThat(get(web.port, "localhost", "/a?b=c"))
                    .startsWith("HTTP/1.1 302 ")
                    .contains("location: https://localhost:" + https + "/a?b=c\r\n");
            String response = curl(https);
            assertThat(response).startsWith("HTTP/2 200").containsIgnoringCase("x-forwarded-proto: https");
            assertThat(haproxy.read().worker().pid()).isPositive();
        }
    }

    private String curl(int https) throws Exception {
        Process curl = new ProcessBuilder(
                        "curl",
                        "-si",
                        "--cacert",
                        web.directory.resolve("certificate.pem").toString(),
                        "https://localhost:" + https + "/")
                .start();
        String response = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        curl.waitFor();
        return response;
    }

    @EachHaproxy
    void anEdgeIsAskedByItsOwnNameAndOnlyWhenNothingElseServes(HaproxyVersion version) throws Exception {
        String services = """
            http:
              one.example.org:
                backends: [{host: localhost, port: %d}, {url: "http://127.0.0.2:%d"}]
              far.example.org:
                backends: [{url: "http://127.0.0.2:%d"}]
            """.formatted(web.local.port(), web.peer.port(), web.peer.port());
        try (RenderedHaproxy haproxy = web.haproxy(version, services);
                HaproxyReconcileLoop reconcileLoop = DrivenHaproxy.reconcileLoop(
                        haproxy.runtime(), event -> {}, ReconcileMetricsListener.NONE, actual -> 0)) {
            assertThat(get(web.port, "one.example.org", "/")).contains("local ", "Host: one.example.org");
            assertThat(get(web.port, "far.example.org", "/"))
                    .contains("peer ", "Host: 127.0.0.2:" + web.peer.port(), "X-forwarded-host: far.example.org");

            haproxy.runtime().ask("set server one.example.org/localhost:" + web.local.port() + " state maint");
            assertThat(get(web.port, "one.example.org", "/"))
                    .contains("peer ", "Host: 127.0.0.2:" + web.peer.port(), "X-forwarded-host: one.example.org");

            reconcileLoop.start();
            reconcileLoop.submit(haproxy.render(services));
            Awaitility.await().until(() -> reconcileLoop.proven().isPresent());
            assertThat(get(web.port, "one.example.org", "/")).contains("local ");
            assertThat(haproxy.read().servers().keySet())
                    .extracting(ServerRef::toString)
                    .containsExactlyInAnyOrder(
                            "one.example.org/localhost:" + web.local.port(),
                            "one.example.org:edge/127.0.0.2:" + web.peer.port(),
                            "one.example.org:local/localhost:" + web.local.port(),
                            "far.example.org/127.0.0.2:" + web.peer.port());
        }
    }

    @EachHaproxy
    void eachOfSeveralEdgesIsAskedByItsOwnNameAndADeadOneCostsNoRequest(HaproxyVersion version) throws Exception {
        String peer = "127.0.0.2:" + web.peer.port();
        try (EchoServer third = new EchoServer("third", "127.0.0.3");
                RenderedHaproxy haproxy = web.haproxy(version, """
                    http:
                      far.example.org:
                        backends: [{url: "http://%s"}, {url: "http://127.0.0.3:%d"}]
                    """.formatted(peer, third.port()))) {
            String asPeer = "peer asked as " + peer;
            String asThird = "third asked as 127.0.0.3:" + third.port();
            assertThat(asked(10)).containsExactly(asPeer, asThird);
            assertThat(get(web.port, "far.example.org", "/", "X-Outrider-Service: other"))
                    .contains("X-forwarded-host: far.example.org\n", "X-forwarded-for: 127.0.0.1\n")
                    .doesNotContainIgnoringCase("X-Outrider");

            haproxy.runtime().ask("set server far.example.org/" + peer + " state drain");
            assertThat(asked(4)).containsExactly(asThird);
            haproxy.runtime().ask("set server far.example.org/" + peer + " state ready");
            assertThat(asked(10)).containsExactly(asPeer, asThird);

            web.peer.close();
            assertThat(asked(20)).containsExactly(asThird);
        }
    }

    /** Who answers how many requests, and by which name he was asked. */
    private Set<String> asked(int requests) {
        Set<String> responses = new TreeSet<>();
        for (int i = 0; i < requests; i++) {
            String response = get(web.port, "far.example.org", "/");
            Matcher told = Pattern.compile("(?s)^HTTP/1.1 200 .*\\r\\n\\r\\n.*?(peer|third) .*?\nHost: (\\S+)\n.*")
                    .matcher(response);
            assertThat(told.matches()).as(response).isTrue();
            responses.add(told.group(1) + " asked as " + told.group(2));
        }
        return responses;
    }

    @EachHaproxy
    void theDirectHostReachesLocalServersAloneAndFollowsThePlan(HaproxyVersion version) throws Exception {
        String services = """
            http:
              one.example.org:
                backends: [{host: localhost, port: %d}, {host: 127.0.0.2, port: %d}]
            """.formatted(web.local.port(), web.peer.port());
        try (RenderedHaproxy haproxy = web.haproxy(version, services);
                HaproxyReconcileLoop reconcileLoop = DrivenHaproxy.reconcileLoop(
                        haproxy.runtime(), event -> {}, ReconcileMetricsListener.NONE, actual -> 0)) {
            String direct = "one.node1.example.org";
            assertThat(get(web.port, direct, "/", "X-Forwarded-Host: one.example.org"))
                    .contains("local ", "X-forwarded-host: one.example.org");
            assertThat(get(web.port, direct, "/", "X-Forwarded-Host: forged.example"))
                    .contains("X-forwarded-host: one.node1.example.org");

            Plan plan = haproxy.render(services);
            Plan without = new Plan(
                    2,
                    Map.copyOf(plan.services().entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    entry -> new ServicePlan(
                                            entry.getValue().service(),
                                            entry.getValue().servers().stream()
                                                    .map(RenderedTrafficTest::downIfLocal)
                                                    .toList(),
                                            Optional.empty(),
                                            Map.of(),
                                            false)))));
            reconcileLoop.start();
            reconcileLoop.submit(without);
            Awaitility.await()
                    .until(() -> reconcileLoop
                            .proven()
                            .filter(proof -> proof.sequence() == 2)
                            .isPresent());

            assertThat(get(web.port, direct, "/")).startsWith("HTTP/1.1 503 ");
            assertThat(get(web.port, "one.example.org", "/")).contains("peer ");
        }
    }

    private static ServerPlan downIfLocal(ServerPlan server) {
        return !server.backend().local()
                ? server
                : ServerPlans.of(
                        server.backend(), Admin.MAINT, server.weight(), server.role(), server.address(), "test");
    }
}
