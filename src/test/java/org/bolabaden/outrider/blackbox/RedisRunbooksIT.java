package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.bolabaden.outrider.core.health.sentinel.RedisProcess;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each runbook of docs/troubleshooting.md#redis-takes-no-writes brings writes through HAProxy back. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
@Tag("long")
class RedisRunbooksIT {
    @TempDir
    Path directory;

    private static void loseFirstNode(RedisSite site) {
        site.sentinel(1).kill();
        site.redis(1).kill();
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> site.fleet.sentinels().get(1).master().get("flags").contains("o_down"));
    }

    private static int forgetThroughAProxy(RedisSite site) throws Exception {
        URI route = URI.create("http://127.0.0.1:" + site.sidecar.port() + "/api/v1/primaries/redis-main");
        HttpRequest request = HttpRequest.newBuilder(route)
                .header("X-Forwarded-For", "203.0.113.7")
                .DELETE()
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return DescribedResponses.checked(client.send(request, HttpResponse.BodyHandlers.ofString()))
                    .statusCode();
        }
    }

    @Test
    void noGoodReplica() throws IOException {
        try (RedisSite site = new RedisSite(directory, "replica-priority 0")) {
            RedisProcess chosen = site.redis(2);
            // Sentinel also refuses a replica that lost its primary more than ten times down-after before that died.
            site.fleet
                    .sentinels()
                    .forEach(one -> one.ask("SENTINEL", "SET", "redis-main", "down-after-milliseconds", "1000"));
            chosen.ask("CONFIG", "SET", "masterauth", "wrong");
            chosen.ask("CLIENT", "KILL", "TYPE", "master");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() ->
                            Integer.parseInt(chosen.info("replication").get("master_link_down_since_seconds")) > 11);
            loseFirstNode(site);

            String said = RedisRunbook.run(ManualSection.NO_GOOD_REPLICA, site);

            assertThat(said.lines().filter(line -> !line.isEmpty())).allMatch(line -> line.matches("OK|INPROG.*"));
            site.awaitWriteTo(chosen);
        }
    }

    @Test
    void theSentinelsKnowNoReplica() throws IOException {
        try (RedisSite site = new RedisSite(directory, "replica-priority 0")) {
            loseFirstNode(site);
            site.sentinel(2).ask("SENTINEL", "RESET", "redis-main");
            site.sentinel(3).ask("SENTINEL", "RESET", "redis-main");

            assertThat(RedisRunbook.run(ManualSection.NO_KNOWN_REPLICA, site).lines())
                    .containsOnly("OK");

            site.awaitWriteTo(site.redis(2));
        }
    }

    @Test
    void noMajorityOfTheSentinelsAndThenAStalePrimary() throws Exception {
        try (RedisSite site = new RedisSite(directory)) {
            RedisProcess first = site.redis(1);
            site.sentinel(1).kill();
            site.sentinel(3).kill();
            first.kill();
            await().atMost(Sidecar.TIMEOUT)
                    .until(() ->
                            RedisRunbook.run(ManualSection.NO_MAJORITY, site).contains("NOQUORUM"));
            site.sentinel(1).start();
            site.sentinel(3).start();
            site.awaitWriteTo(site.fleet.awaitOtherThan(first));

            // Only the first primary comes back, and the Sentinels are told to monitor it.
            site.fleet.redis().forEach(RedisProcess::kill);
            site.fleet.sentinels().forEach(one -> one.ask("SENTINEL", "REMOVE", "redis-main"));
            first.start();
            first.ask("CONFIG", "SET", "min-replicas-to-write", "0");
            site.fleet.sentinels().forEach(one -> {
                one.ask("SENTINEL", "MONITOR", "redis-main", "127.0.0.1", "" + first.port(), "2");
                one.ask("SENTINEL", "SET", "redis-main", "auth-pass", RedisSite.PASSWORD);
            });
            site.sidecar.awaitEvent("primary_not_followed", event -> true);
            assertThat(forgetThroughAProxy(site)).isEqualTo(403);
            assertThat(site.write()).isEqualTo("cut");

            String command = ManualSection.SENTINELS_NOT_FOLLOWED.blocks("sh").getFirst();
            Artefact.Ended forgot = Artefact.runIn(
                    directory, command.strip().substring("outrider ".length()).split(" "));

            assertThat(forgot.out()).contains("has forgotten the saved primary of redis-main");
            site.awaitWriteTo(first);
            assertThat(Artefact.runIn(directory, "forget-primary", "redis").exit())
                    .isEqualTo(2);
        }
    }

    @Test
    void writesFailWithNoReplicas() throws Exception {
        try (RedisSite site = new RedisSite(directory)) {
            String replicas = "redis-main/%s,redis-main/%s"
                    .formatted(site.redis(2).endpoint(), site.redis(3).endpoint());
            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(Artefact.runIn(directory, "simulate", "--down", replicas))
                            .returns(1, Artefact.Ended::exit)
                            .extracting(Artefact.Ended::out)
                            .asString()
                            .contains("would refuse writes"));
            site.redis(2).kill();
            site.redis(3).kill();
            site.awaitWrite("cut");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> site.sidecar
                            .get("/api/v1/overview")
                            .json()
                            .path("headline")
                            .asText()
                            .endsWith("is down: redis-main, because it refuses writes"));
            RedisRunbook.run(ManualSection.NOREPLICAS, site);
            site.awaitWriteTo(site.redis(1));
        }
    }

    @Test
    void onlyOneNodeIsLeft() throws IOException {
        try (RedisSite site = new RedisSite(directory)) {
            site.sentinel(1).kill();
            site.sentinel(3).kill();
            site.redis(1).kill();
            site.redis(3).kill();
            site.awaitWrite("cut");
            RedisRunbook.run(ManualSection.ONE_NODE_LEFT, site);
            site.choosePrimaryBy("primary: \"" + site.redis(2).endpoint() + "\"");

            site.awaitWriteTo(site.redis(2));
        }
    }
}
