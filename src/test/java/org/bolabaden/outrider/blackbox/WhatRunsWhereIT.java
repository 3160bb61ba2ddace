package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The page and the status of two installed nodes with containers. The manual's screenshots are taken here. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class WhatRunsWhereIT {
    private static final int SLOW_PORT = 9301;
    private static final int SHOP_PORT = 9302;
    private static final int FORUM_PORT = 9303;
    private static final int LATE_PORT = 9304;
    private static final int DATABASE_PORT = 15432;
    private static final int SLOW_MILLIS = 150;
    private static final MoodyApplication SHOP = new MoodyApplication("shop");
    private static final MoodyApplication FORUM = new MoodyApplication("forum");
    private static final List<AutoCloseable> RUNNING = new ArrayList<>();

    @TempDir
    static Path directory;

    private static Chromium chromium;
    private static Fleet fleet;
    private static FleetNode alder;
    private static FleetNode birch;
    private static PageReader reader;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        fleet = kept(Fleet.installed(directory, 2));
        alder = fleet.node(1);
        birch = fleet.node(2);
        runContainers();
        fleet.services(
                "tcp: {relay: {port: 2525, backends: [{host: %s, port: 443}]}}".formatted(birch.privateAddress()));
        fleet.start();
        chromium = kept(new Chromium());
        reader = PageReader.withToken(
                chromium,
                kept(alder.forward(alder.privateAddress(), NodeOutrider.API_PORT))
                        .port(),
                alder.installed().statusToken());
    }

    private static void runContainers() {
        alder.serve(SHOP_PORT, new MoodyApplication("shop"));
        birch.serve(SHOP_PORT, SHOP);
        birch.serve(FORUM_PORT, FORUM);
        birch.serve(SLOW_PORT, (_, _) -> {
            LockSupport.parkNanos(Duration.ofMillis(SLOW_MILLIS).toNanos());
            return HttpMessage.answer(200, Map.of(), "wiki");
        });
        birch.serveContainers(DATABASE_PORT);
        run(alder, "www", 1, "nginx:1.29", EchoApplication.PORT);
        run(alder, "www", 2, "nginx:1.29", EchoApplication.PORT);
        run(alder, "shop", 1, "registry.example.org/shop:2.4", SHOP_PORT);
        run(birch, "shop", 1, "registry.example.org/shop:2.5", SHOP_PORT);
        run(birch, "wiki", 1, "mediawiki:1.44", SLOW_PORT);
        run(birch, "forum", 1, "phpbb:3.3", FORUM_PORT);
        Map<String, String> labels =
                Map.of("outrider.tcp", "5432:" + EchoApplication.PORT, Container.IMAGE, "postgres:18");
        birch.docker()
                .run(new Container("db", URI.create(birch.container("db")).getHost(), labels)
                        .publishedAt(DATABASE_PORT));
    }

    private static void run(FleetNode node, String site, int replica, String image, int port) {
        node.docker()
                .run(
                        site + "-web-" + replica,
                        "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(site),
                        "traefik.http.services.%s.loadbalancer.server.port=%d".formatted(site, port),
                        "outrider.copies=" + (site.equals("wiki") ? "single" : "pool"),
                        Container.IMAGE + "=" + image);
    }

    private static <T extends AutoCloseable> T kept(T started) {
        RUNNING.add(started);
        return started;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : RUNNING.reversed()) {
            one.close();
        }
    }

    @Test
    @Order(1)
    void eachCopyShowsItsContainerItsImageAndTheCommandForItsLog() {
        reader.reads(cell("shop", alder), "shop:2.4")
                .reads(cell("shop", birch), "shop:2.5")
                .reads(cell("www", alder), "2 × nginx:1.29")
                .reads("#matrix", "postgres:18");

        assertThat(alder.outrider().run("status", "--all").text())
                .contains(
                        "shop-web-1 (registry.example.org/shop:2.5) on birch: docker logs --tail 50 shop-web-1",
                        "www-web-2 (nginx:1.29) on alder",
                        "db (postgres:18) on birch");
    }

    @Test
    @Order(2)
    void removingTheOnlyWrittenServiceNeedsNoConfirmationAndLeavesNoClockForOldWorkers() {
        fleet.services("");

        for (FleetNode node : fleet.nodes()) {
            Reports.eventually(() ->
                    assertThat(node.haproxy().rendered()).content().doesNotContain("fe:relay", "hard-stop-after"));
        }
    }

    @Test
    @Order(3)
    void theLatencyIsEachApplicationsOwnAtBothNodes() {
        for (FleetNode node : fleet.nodes()) {
            Reports.eventually(() -> {
                request(node, "wiki", "forum", "shop", "www");
                assertThat(millis(node, "wiki")).isGreaterThan(0.9 * SLOW_MILLIS);
                assertThat(millis(node, "forum")).isPositive().isLessThan(millis(node, "wiki") - SLOW_MILLIS / 2.0);
            });
        }
        reader.reads(cell("wiki", birch), " ms · weight");
    }

    @Test
    @Order(4)
    void aNewSiteThatTakesItsTimeToStartHasLostNoUptime() {
        run(birch, "photos", 1, "photoprism:26", LATE_PORT);
        reader.reads(cell("photos", birch), "down");

        birch.serve(LATE_PORT, new MoodyApplication("photos"));

        reader.reads("#matrix tr:has-text('photos.example.org') .past", "100 %");
    }

    @Test
    @Order(5)
    void aCopyThatFailsEveryRequestIsNotGreenAtAnyNode() {
        SHOP.becomes(MoodyApplication.Mood.FAILS);
        FORUM.becomes(MoodyApplication.Mood.FAILS);

        Reports.eventually(() -> {
            fleet.nodes().forEach(node -> request(node, "shop", "forum", "www"));
            for (FleetNode node : fleet.nodes()) {
                for (String site : List.of("shop", "forum")) {
                    JsonNode copy = copyOnBirch(node, site);
                    assertThat(copy.has("failing") || !copy.path("up").asBoolean(true))
                            .as("at %s: %s", node, copy)
                            .isTrue();
                }
            }
        });

        reader.reads(cell("forum", birch), "✕")
                .reads(cell("shop", birch), "✕")
                .reads(cell("shop", alder), "● serves")
                .reads("#headline", "forum.example.org")
                .picture("page-light", ColorScheme.LIGHT, Chromium.DESK);
        reader.page().locator(cell("forum", birch)).click();
        reader.reads("#details", "docker logs --tail 50 forum-web-1")
                .picture("page-dark", ColorScheme.DARK, Chromium.DESK);
        reader.page().keyboard().press("Escape");
    }

    @Test
    @Order(6)
    void onAPhoneACauseIsOneLineUntilItIsOpened() {
        reader.page().setViewportSize(Chromium.PHONE, 800);
        Locator cause = reader.page().locator("#troubles li:has-text('forum')").first();
        reader.page().waitForCondition(() -> cause.boundingBox().height < 45);
        reader.picture("page-phone", ColorScheme.LIGHT, Chromium.PHONE);

        cause.locator(".fold").click();

        assertThat(cause.innerText()).contains("→ ");
        assertThat(PageReader.violations(new AxeBuilder(reader.page()).include("#summary")))
                .isEmpty();
    }

    @Test
    @Order(7)
    void aStoppedContainerIsStillNamedAndARepairedCopyIsGreenAgain() {
        birch.docker().runOutOfMemory("wiki-web-1");
        FORUM.becomes(MoodyApplication.Mood.WELL);

        Reports.eventually(() -> {
            request(alder, "forum");
            assertThat(copyOnBirch(alder, "forum").has("failing")).isFalse();
            assertThat(copyOnBirch(alder, "wiki").path("containers").toString())
                    .contains("wiki-web-1")
                    .doesNotContain("image");
        });
    }

    private static String cell(String site, FleetNode node) {
        return "#matrix [aria-label^='%s.example.org on %s']".formatted(site, node.name());
    }

    private static void request(FleetNode node, String... sites) {
        for (String site : sites) {
            fleet.client(Source.STRANGER).ask(node, Sites.url(site));
        }
    }

    private static double millis(FleetNode node, String site) {
        return copyOnBirch(node, site).path("response_ms").asDouble();
    }

    private static JsonNode copyOnBirch(FleetNode node, String site) {
        return node.outrider()
                .json("/api/v1/services/" + site + ".example.org")
                .path("backends")
                .valueStream()
                .filter(backend -> backend.path("node").asText().equals(birch.name()))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
