package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.outputs.traefik.ProtectedEdge.CERTIFICATE;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What services.yaml and the entry point demand holds in a real Traefik, whatever other routers it has. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class AccessControlOfServicesTest {
    private static final String SHOP = "https://shop.example.org";
    private static final String[] OFFICE = {"--interface", "127.0.0.5"};

    @TempDir
    Path directory;

    /** 1073741826 is above every priority that a router for another node's label can have. */
    @Test
    void noLabelGetsAProtectedPathInAnySpellingOrAtAnyEntryPoint() throws Exception {
        try (ProtectedEdge edge = new ProtectedEdge(directory, "asDefault: false", """
                shop: {rule: "Host(`shop.example.org`)", service: theirs, tls: {}, priority: 1073741826},
                    plain: {rule: "Host(`shop.example.org`)", service: theirs, priority: 1000}""")) {
            edge.serve("""
                    admin: {hosts: [shop.example.org], paths: [/admin], allow: [127.0.0.5], OURS}
                    help: {hosts: [shop.example.org], paths: [/admin/help], OURS}
                    broken: {hosts: [shop.example.org], paths: [/books], middlewares: [gone@docker], OURS}
                    """, true);

            assertThat(edge.get(SHOP + "/")).startsWith("theirs").endsWith(" 200");
            assertThat(edge.get(SHOP + "/administrator")).startsWith("theirs").endsWith(" 200");
            assertThat(edge.get(SHOP + "/admin", OFFICE)).startsWith("ours").endsWith(" 200");
            assertThat(edge.status(SHOP + "/admin/help")).isEqualTo("200");
            for (String path : List.of(
                    "/admin",
                    "/admin/x",
                    "/ADMIN",
                    "/admin;a",
                    "//admin",
                    "/%61dmin",
                    "/x/../admin",
                    "/admin/help/../x",
                    "/admin%2fx",
                    "/books")) {
                assertThat(edge.status(SHOP + path)).as(path).isIn("400", "403", "418");
            }
            assertThat(edge.status("http://shop.example.org/admin")).isEqualTo("302");
            assertThat(edge.status("https://SHOP.example.org./admin")).isIn("403", "418");
        }
    }

    @Test
    void aLabelWithoutAccessControlDoesNotGetAProtectedHostButKeepsItsOwnPaths() throws Exception {
        try (ProtectedEdge edge = new ProtectedEdge(directory, "asDefault: false", """
                shop: {rule: "Host(`shop.example.org`)", service: theirs, tls: {}},
                    hook: {rule: "Host(`shop.example.org`) && Path(`/hook`)", service: theirs, tls: {}}""")) {
            edge.serve("shop.example.org: {allow: [127.0.0.5], OURS}", true);

            assertThat(edge.status(SHOP + "/")).isEqualTo("403");
            assertThat(edge.get(SHOP + "/", OFFICE)).startsWith("ours");
            assertThat(edge.get(SHOP + "/hook")).startsWith("theirs");
        }
    }

    @Test
    void clientCertificatesThatTheEntryPointDemandsAreDemandedAtEveryName() throws Exception {
        try (ProtectedEdge edge = new ProtectedEdge(directory, "http: {tls: {options: staff@file}}", "")) {
            edge.serve("""
                    shop.example.org: {cache: 'static, 1m', OURS}
                    books.example.org: {aliases: ['*.books.example.org'], rate_limit: 100/1s, OURS}
                    """, true);

            for (String url : List.of(
                    SHOP + "/",
                    SHOP + "/a.css",
                    "https://shop.node1.example.org/",
                    "https://books.example.org/",
                    "https://books.node1.example.org/")) {
                assertThat(edge.status(url, CERTIFICATE)).as(url).isEqualTo("200");
                assertThat(edge.status(url)).as(url).isEqualTo("000");
                assertThat(edge.status("https://nobody.example.net/", "-H", "Host: " + url.split("/", -1)[2]))
                        .as(url)
                        .isEqualTo("421");
            }
            assertThat(edge.status("https://any.books.example.org/")).isEqualTo("418");
        }
    }

    @Test
    void aRouterWithTheDefaultTlsOptionsDoesNotOpenAHostThatDemandsClientCertificates() throws Exception {
        try (ProtectedEdge edge = new ProtectedEdge(directory, "asDefault: false", """
                hook: {rule: "Host(`shop.example.org`) && Path(`/hook`)", service: theirs, tls: {}}""")) {
            edge.serve("shop.example.org: {https: {options: staff@file}, OURS}", true);

            assertThat(edge.get(SHOP + "/")).doesNotContain("ours");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRateLimitCountsPagesStylesFormsAndPatternsTogether(boolean knowsRelease) throws Exception {
        try (ProtectedEdge edge = new ProtectedEdge(directory, "asDefault: false", "")) {
            edge.serve("""
                    shop.example.org: {rate_limit: 5/10h, cache: 'static, 1m', max_body: 1kB, OURS}
                    blog.example.org: {rate_limit: 5/10h, aliases: ['*.blog.example.org'], OURS}
                    '*': {OURS, paths: [/any]}
                    """, knowsRelease);
            boolean layers =
                    edge.traefik.live("routers", "shop.example.org:counted").isPresent();
            String release = edge.traefik.api("version").path("Version").asText();
            assertThat(layers).isEqualTo(knowsRelease && !release.matches("v?3\\.[0-5]\\..*"));
            String last = layers ? "https://shop.node1.example.org/" : SHOP + "/";

            assertThat(Stream.of(1, 2, 3)
                            .flatMap(round -> Stream.of(
                                    edge.status(SHOP + "/"),
                                    edge.status(SHOP + "/a.css"),
                                    edge.status(SHOP + "/", "-X", "POST"),
                                    edge.status(last))))
                    .filteredOn("200"::equals)
                    .hasSize(5);
            assertThat(Stream.of(1, 2, 3, 4)
                            .flatMap(round -> Stream.of(
                                    edge.status("https://blog.example.org/any"),
                                    edge.status("https://a.blog.example.org/any"))))
                    .filteredOn("200"::equals)
                    .hasSize(5);
            assertThat(edge.traefik.logged("error")).isEmpty();
            assertThat(edge.status(SHOP + "/", "--interface", "127.0.0.5", "-d", "x".repeat(2_000)))
                    .isEqualTo("413");
            assertThat(edge.get(SHOP + "/a.css", "--interface", "127.0.0.5", "-i")
                            .contains("max-age=60"))
                    .isEqualTo(layers);
        }
    }
}
