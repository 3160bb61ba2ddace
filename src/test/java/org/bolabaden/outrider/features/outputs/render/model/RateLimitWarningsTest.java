package org.bolabaden.outrider.features.outputs.render.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where Traefik cannot count a rate once, lint says so. */
class RateLimitWarningsTest {
    @TempDir
    Path directory;

    private List<String> remedy(String traefik, String keys) throws Exception {
        return RateLimitWarnings.of(new LoadedModel(directory, "traefik: {" + traefik + "}", keys).model());
    }

    @Test
    void aTraefikWithChildRoutersNeedsNone() throws Exception {
        assertThat(remedy("version: 3.6.2", "rate_limit: 5/s, max_body: 1MB, cache: 1m"))
                .isEmpty();
    }

    @Test
    void anUnknownReleaseHasOneRouterAndAnotherForTheDirectName() throws Exception {
        assertThat(remedy("", "rate_limit: 5/s, max_body: 1MB, cache: 1m"))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("http.shop.example.org.rate_limit: ")
                                .contains("count for shop.node1.example.org"),
                        line -> assertThat(line)
                                .contains(
                                        "buffers every request",
                                        "'cache' sets no Cache-Control header",
                                        "traefik.version"));
    }

    @Test
    void plainHttpIsCountedApart() throws Exception {
        assertThat(remedy(
                        "version: 3.6.2, http_entrypoint: web, https_entrypoint: websecure",
                        "rate_limit: 5/s, https: {required: false}"))
                .singleElement()
                .asString()
                .contains("separate count for plain HTTP");
    }
}
