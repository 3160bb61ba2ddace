package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The OpenAPI document is true of each route. {@link Sidecar} compares every response with it, here as in all other
 * tests.
 */
class OpenApiIT {
    private static Sidecar sidecar;
    private static JsonNode document;

    @BeforeAll
    static void start(@TempDir Path directory) {
        sidecar = new Sidecar(directory);
        sidecar.watcher("node: node1\n")
                .services("""
                        http:
                          shop: {check: {type: tcp}, backends: ["127.0.0.1:%d"]}
                          wiki: {backends: ["127.0.0.1:%d"]}
                        """.formatted(sidecar.port(), Sidecar.freePort()))
                .start();
        sidecar.awaitEvent("backend_down", _ -> true);
        document = sidecar.get("/openapi.json").json();
    }

    @AfterAll
    static void stop() {
        sidecar.close();
    }

    @Test
    void theAnswersOfAllTestsAreChecked() {
        assertThat(DescribedResponses.isChecking())
                .as("the OpenAPI document is as new as the classes; ./mvnw package generates it")
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"wiki, ''", "blog, ?about=blog", "wiki, ?limit=0&kind=tree&latency=true"})
    void everyRouteListsTheVeryStatusThatItAnswers(String name, String query) throws Exception {
        for (var route : document.path("paths").properties()) {
            for (var operation : route.getValue().properties()) {
                String method = operation.getKey().toUpperCase(Locale.ROOT);
                String target = route.getKey().replaceAll("\\{\\w+}", name) + query;

                int status = sidecar.send(
                                target, request -> request.method(method, HttpRequest.BodyPublishers.noBody()))
                        .statusCode();

                assertThat(operation.getValue().path("responses").has(String.valueOf(status)))
                        .as("%s %s lists %d", method, target, status)
                        .isTrue();
            }
        }
    }

    @Test
    void aRenewalIsListedAsAcceptedAndTheStreamUnderTheTypeThatClientsAskFor() {
        JsonNode paths = document.path("paths");

        assertThat(paths.path("/api/v1/certificates/renewals")
                        .at("/post/responses")
                        .fieldNames())
                .toIterable()
                .contains("202")
                .doesNotContain("200");
        assertThat(paths.path("/api/v1/events").at("/get/responses/200/content").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("application/json", "text/event-stream");
    }

    @Test
    void aReportThatThePeerHasAlreadyIsDescribed() {
        await().untilAsserted(() -> {
            String tag = sidecar.askAsPeer("none", Duration.ZERO)
                    .headers()
                    .firstValue("ETag")
                    .orElseThrow();

            assertThat(sidecar.askAsPeer(tag, Duration.ZERO).statusCode()).isEqualTo(304);
        });
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allMatch(reference -> document.at(reference.substring(1)).isObject());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plan     | 201 | application/json | {"sequence": 1, "servers": []}           | the status is not listed
            plan     | 200 | text/plain       | {"sequence": 1, "servers": []}           | media type
            plan     | 200 | application/json | {"sequence": "1", "servers": []}         | /sequence
            plan     | 200 | application/json | {"sequence": 1}                          | servers
            plan     | 200 | application/json | {"sequence": 1, "servers": [], "age": 2} | age
            registry | 200 | application/json | {"error": null}                          | /error
            events   | 200 | application/json | [{"level": "loud"}]                      | /0/level
            dns      | 404 | application/json | {}                                       | media type
            plans    | 200 | application/json | {}                                       | the route is not listed
            """)
    void anAnswerThatDiffersIsNoticed(String route, int status, String type, String body, String mismatch) {
        assertThat(new OpenApiDocument(document)
                        .mismatches("GET", "/api/v1/" + route, new Sidecar.Response(status, type, body)))
                .anyMatch(found -> found.contains(mismatch));
    }
}
