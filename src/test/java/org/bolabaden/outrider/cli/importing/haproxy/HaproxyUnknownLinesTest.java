package org.bolabaden.outrider.cli.importing.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.ClassifiedImportFiles;
import org.bolabaden.outrider.cli.importing.ClassifiedImportFilesTest;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the import does not know of a haproxy.cfg is named, and closes each service that it may act on. */
class HaproxyUnknownLinesTest {
    private static final String ALL = "shop api mail";

    /** Behind each section's head stand the servers whose services a line of that section may act on. */
    private static final String FILE = """
            global # shop api mail
                maxconn 100
                log stdout local0
            userlist staff # shop api mail
                user ann insecure-password hunter2
            resolvers names # shop api mail
                nameserver one 10.8.0.53:53
            peers others # shop api mail
                peer one 10.8.0.1:1024
            cache pages # shop api mail
                max-age 60
            defaults unused #
                mode http
            defaults web # shop api
                mode http
                timeout server 30s
            frontend site # shop api
                bind :80
                acl shop hdr(host) shop.example.org
                http-request del-header X-Role
                use_backend shop if shop
                use_backend api if { hdr(host) api.example.org }
            backend shop # shop
                option httpchk GET /ok
                default-server inter 2s
                server one shop:80 check
            backend api # api
                server one api:80
            backend spare #
                server one spare:80
            defaults streams # mail
                mode tcp
            listen mail # mail
                bind :25
                server one mail:25
            """;

    @Test
    void theFileItselfIsOpen() throws Exception {
        assertThat(closed(imported(FILE))).isEmpty();
        assertThat(imported(FILE)).contains("shop:80", "api:80", "mail:25").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "frobnicate",
                "frobnicate on",
                "option frobnicate",
                "no option frobnicate",
                "stats frobnicate",
                "filter frobnicate",
                "http-request frobnicate",
                "http-request deny if { frobnicate }",
                "http-response frobnicate",
                "tcp-request content frobnicate",
                "tcp-request connection reject if { src -f /frobnicate }",
                "tcp-response content reject",
                "use-server one if { frobnicate }"
            })
    void anUnknownLineInAnyPlaceIsNamedAndClosesItsServices(String planted) throws Exception {
        List<String> lines = FILE.lines().toList();
        String affected = ALL;
        for (int at = 0; at <= lines.size(); at++) {
            List<String> changed = new ArrayList<>(lines);
            changed.add(at, "    " + planted);
            String text = imported(String.join("\n", changed));

            assertThat(closed(text)).as("line %d in\n%s", at + 1, text).isEqualTo(affected);
            // A rule in a section that no request reaches is named with its section, or has no effect in HAProxy
            // either.
            if (!affected.isEmpty() || !planted.contains(" if ")) {
                assertThat(text).contains("line " + (at + 1) + " (" + planted.split(" ")[0]);
            }
            affected = at < lines.size() && lines.get(at).contains("#")
                    ? lines.get(at).replaceFirst(".*#", "").strip()
                    : affected;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "bind :80, shop api",
        "bind :25, mail",
        "inter 2s, shop",
        "shop:80 check, shop",
        "api:80, api",
        "mail:25, mail"
    })
    void anUnknownOptionIsNamedAndClosesItsServices(String before, String affected) throws Exception {
        String text = imported(FILE.replace(before, before + " frobnicate hunter2"));

        assertThat(closed(text)).isEqualTo(affected);
        assertThat(text).contains("frobnicate in line").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "frontend site | .if defined(X)\\n.endif\\nfrontend site | shop api mail",
                "api # api | api from elsewhere | api",
                "backend spare | crt-store keys\\n load crt a.pem\\nbackend spare | shop api mail",
                "use_backend shop | use_backend %[req.hdr(x-to)]\\n use_backend shop | shop api",
                "use_backend shop | http-request deny if { path_beg /\\x61 }\\n use_backend shop | shop api",
                "option httpchk GET /ok | option httpchk GET /ok\\n http-check expect rstring ^ok | shop",
                "bind :25 | bind :25\\n option tcp-check\\n tcp-check expect string leader | mail",
                "bind :25 | bind 10.8.0.1:25 | mail",
                "bind :25 | bind :25 accept-proxy | mail",
                "bind :80 | bind :8080 | shop api"
            })
    void whatCannotBeFollowedClosesItsServices(String written, String instead, String affected) throws Exception {
        assertThat(closed(imported(FILE.replace(written, instead.replace("\\n", "\n")))))
                .isEqualTo(affected);
    }

    @Test
    void aLostStreamClosesTheOthersOfItsPortAlone() throws Exception {
        String text = imported(FILE + "listen inner\n bind 10.8.0.1:25\n server one inner:25\n");

        assertThat(closed(text)).isEqualTo("mail");
    }

    @Test
    void defaultsOfAnEarlierFileCloseTheSectionsThatWouldInheritThem() throws Exception {
        SourceFile first = SourceFile.of(
                Path.of("a.cfg"), "defaults\n retries 1\nbackend spare\n".getBytes(StandardCharsets.UTF_8));
        SourceFile second = SourceFile.of(
                Path.of("b.cfg"), FILE.substring(FILE.indexOf("listen mail")).getBytes(StandardCharsets.UTF_8));
        String text = ImportedRegistryWriter.of(
                ClassifiedImportFiles.read(List.of(first, second)).results(), Registry.EMPTY);

        assertThat(closed(text)).isEqualTo("mail");
        assertThat(text).contains("line 1 (defaults of another file)");
    }

    private static String imported(String text) throws Exception {
        return ClassifiedImportFilesTest.imported(Path.of("haproxy.cfg"), text.getBytes(StandardCharsets.UTF_8));
    }

    /** The servers whose services are closed. */
    private static String closed(String text) {
        return Stream.of(ALL.split(" "))
                .filter(name -> text.contains("allow: [\"0.0.0.0/32\"]\n    backends: [\"" + name + ":"))
                .collect(Collectors.joining(" "));
    }
}
