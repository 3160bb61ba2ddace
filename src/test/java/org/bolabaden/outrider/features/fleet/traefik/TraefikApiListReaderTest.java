package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real Traefik with many routers of ours, read again and again. */
@Tag("slow")
class TraefikApiListReaderTest {
    private static String routers(String... names) {
        return Stream.of(names)
                .map("\"%s\": {\"rule\": \"Host(`example.org`)\", \"service\": \"noop@internal\"}"::formatted)
                .collect(Collectors.joining(",\n", "{\"http\": {\"routers\": {", " } } }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/http/services", "/api/http/middlewares"})
    void containersThatStopBetweenTwoListsLeaveNoRouterBehind(String secondList) throws Exception {
        try (TraefikProcess traefik = TraefikProcess.traefik().rest().start();
                HttpClient client = HttpClient.newHttpClient()) {
            TraefikApi direct = TraefikApi.at(URI.create(traefik.apiUrl()));
            Deque<String> running = new ArrayDeque<>(List.of("shop", "blog", "wiki"));
            load(traefik, running);
            HttpServer between = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            between.createContext("/", exchange -> {
                if (exchange.getRequestURI().getPath().equals(secondList) && running.size() > 1) {
                    running.pop();
                    load(traefik, running);
                }
                byte[] body = client.sendAsync(
                                HttpRequest.newBuilder(direct.base().resolve(exchange.getRequestURI()))
                                        .build(),
                                HttpResponse.BodyHandlers.ofByteArray())
                        .join()
                        .body();
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            between.start();
            try {
                TraefikApi api = TraefikApi.at(
                        URI.create("http://127.0.0.1:" + between.getAddress().getPort()));

                var routers = new TraefikApiListReader()
                        .read(api, api.overview(), List.of())
                        .http()
                        .routers();

                assertThat(routers.keySet())
                        .filteredOn(name -> name.endsWith("@rest"))
                        .containsExactly("wiki@rest");
            } finally {
                between.stop(0);
            }
        }
    }

    private static void load(TraefikProcess traefik, Collection<String> names) {
        ObjectNode all = JsonTrees.object();
        for (String name : names) {
            all.withObject("/http/routers/" + name)
                    .put("rule", "Host(`" + name + "`)")
                    .put("service", name)
                    .putArray("middlewares")
                    .add(name);
            all.withObject("/http/middlewares/" + name + "/headers").put("frameDeny", true);
            all.withArray("/http/services/" + name + "/loadBalancer/servers")
                    .addObject()
                    .put("url", "http://127.0.0.1:1");
        }
        assertThatCode(() -> traefik.put(all.toString())).doesNotThrowAnyException();
        TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(api.list("http/middlewares"))
                        .filteredOn(one -> one.path("provider").asText().equals("rest"))
                        .hasSameSizeAs(names));
    }

    @Test
    void aLargeTraefikWithFilesAloneIsNotReadAgainUntilAFileChanges() throws Exception {
        String[] ours = IntStream.range(0, 300)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik =
                TraefikProcess.traefik().file("outrider.yaml", routers(ours)).start()) {
            traefik.awaitRouter(ours[0]);
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(
                    Templates.of("builtin:traefik-http", traefik.provided().resolve("outrider.yaml")));
            TraefikApiListReader lists = new TraefikApiListReader();
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                lists.read(api, api.overview(), templates);
                return !lists.mayHaveChanged(api, templates);
            });

            traefik.write("mine.yaml", routers("mine"));

            assertThat(lists.mayHaveChanged(api, templates)).isTrue();
        }
    }

    @Test
    void whatLabelsAndTheUsersFilesBringIsSeenAndOurOwnFileIsNotReadAgain() throws Exception {
        String[] ours = IntStream.range(0, 1_100)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .rest()
                .file("outrider.yaml", routers(ours))
                .start()) {
            traefik.awaitRouter(ours[0]);
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(
                    Templates.of("builtin:traefik-http", traefik.provided().resolve("outrider.yaml")));
            TraefikApiListReader lists = new TraefikApiListReader();
            Callable<List<String>> seen =
                    () -> lists.read(api, api.overview(), templates).http().routers().keySet().stream()
                            .filter(name -> !name.endsWith("@internal"))
                            .sorted()
                            .toList();
            assertThat(seen.call()).isEmpty();

            // A full read of the list would find this router on the last page.
            ours[0] = "zz";
            traefik.write("outrider.yaml", routers(ours));
            traefik.awaitRouter("zz");
            traefik.put(routers("shop"));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("shop@rest")::equals);
            assertThat(lists.mayHaveChanged(api, templates)).isFalse();
            traefik.put(routers("blog"));
            await().atMost(Duration.ofSeconds(30)).until(() -> lists.mayHaveChanged(api, templates));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("blog@rest")::equals);

            traefik.write("mine.yaml", routers("mine"));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("blog@rest", "mine@file", "zz@file")::equals);
        }
    }

    @Test
    void anUnchangedTraefikIsOneConfigurationWhetherItIsReadWholeOrByProvider() throws Exception {
        String[] ours = IntStream.range(0, 300)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .rest()
                .file("outrider.yaml", routers(ours))
                .file("mine.yaml", routers("mine"))
                .start()) {
            traefik.awaitRouter(ours[0]);
            traefik.put(routers("blog"));
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(
                    Templates.of("builtin:traefik-http", traefik.provided().resolve("outrider.yaml")));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> api.list("http/routers").toString().contains("blog@rest"));
            TraefikApiListReader lists = new TraefikApiListReader();

            var whole = lists.read(api, api.overview(), templates);

            await().atMost(Duration.ofSeconds(30)).until(() -> {
                lists.read(api, api.overview(), templates);
                return !lists.mayHaveChanged(api, templates);
            });
            assertThat(lists.read(api, api.overview(), templates)).isSameAs(whole);
        }
    }
}
