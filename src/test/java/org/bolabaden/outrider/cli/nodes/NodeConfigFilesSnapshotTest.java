package org.bolabaden.outrider.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigFilesSnapshotTest {
    private static NodeConfigFilesSnapshot files(String file, String text) {
        return new NodeConfigFilesSnapshot(new TreeMap<>(Map.of(file, text)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            watcher.yaml           | notify: [{ntfy: {url: "https://ntfy.sh/s3cret"}}]
            watcher.yaml           | notify: [{webhook: {url: "https://a.org/hook/b@s3cret/c"}}]
            watcher.yaml           | node: a # s3cret
            watcher.yaml           | node: [s3cret
            traefik/traefik.yml    | providers: {redis: {password: s3cret}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {basicAuth: {users: ["ann:s3cret"]}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {plugin: {b: {name: s3cret}}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {headers: {customRequestHeaders: {X-Name: s3cret}}}}}
            traefik/dynamic/a.yaml | http: {middlewares: {a: {forwardAuth: {address: "http://ann:s3cret@auth"}}}}
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "Host(`a`) && Header(`Key`, `s3cret`)"}}}
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "Path(`/hook/s3cret`)"}}}
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "Query(`key=s3cret`, `a=b`)"}}}
            traefik/dynamic/a.yaml | http: {services: {a: {loadBalancer: {servers: [{url: "http://a/b?key=s3cret"}]}}}}
            traefik/dynamic/a.yaml | http: {services: {a: {loadBalancer: {servers: [{url: "http://a:s3cret/x@b"}]}}}}
            haproxy/base.cfg       | server a 10.0.0.1:80 check agent-send s3cret
            haproxy/base.cfg       | use_backend a if { hdr(key) s3cret }
            haproxy/base.cfg       | acl a hdr(key) s3cret
            traefik/dynamic/a.toml | key = "s3cret"
            haproxy/base.cfg       | stats auth ann:s3cret
            secrets/key            | s3cret
            """)
    void aChangedSecretIsReportedAndNotShown(String file, String text) {
        assertThat(files(file, text).changesOf(file, files(file, text.replace("s3cret", "s3cret0"))))
                .isNotEmpty()
                .noneMatch(line -> line.contains("s3cret"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            traefik/dynamic/a.yaml | http: {services: {a: {loadBalancer: {servers: [{url: "http://127.0.0.1:8080"}]}}}} | url: http://127.0.0.1:8080
            traefik/dynamic/a.yaml | http: {middlewares: {a: {forwardAuth: {address: "http://ann:x@auth/api/verify"}}}} | http://(hidden)@auth/api/verify
            traefik/dynamic/a.yaml | http: {middlewares: {a: {plugin: {b: {host: "10.8.0.1:8080"}}}}}                   | host: 10.8.0.1:8080
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "Host(`a.org`) && !PathPrefix(`/api/v1`)"}}}            | Host(`a.org`) && !PathPrefix(`/api/v1`)
            traefik/dynamic/a.yaml | http: {routers: {a: {rule: "Host(`a.org`) && Header(`Key`, `x`)"}}}                | Host(`a.org`) && Header(`Key`, `(hidden)`)
            traefik/dynamic/a.toml | http.routers.a.rule = "Host(`a.org`)"                                              | rule: Host(`a.org`)
            traefik/traefik.yml    | providers: {docker: {constraints: "Label(`zone`, `public`)"}}                      | Label(`zone`, `public`)
            watcher.yaml           | notify: [{ntfy: {url: "https://ntfy.sh/topic"}}]                                   | https://ntfy.sh/(hidden)
            haproxy/base.cfg       | server a 127.0.0.1:8080 check inter 2s                                             | server a 127.0.0.1:8080 check inter 2s
            haproxy/base.cfg       | acl office src 10.0.0.0/8                                                          | acl office src 10.0.0.0/8
            """)
    void addressesAndRulesAreShown(String file, String text, String shown) {
        assertThat(files(file, text).changesOf(file, files(file, "")))
                .last()
                .asString()
                .endsWith(shown);
    }

    @Test
    void ordinaryValuesAreShownWhateverTheOrderOfKeys() {
        String file = "traefik/traefik.yml";
        NodeConfigFilesSnapshot before = files(file, "log: {level: INFO}\nentryPoints: {a: {address: ':1'}}");
        NodeConfigFilesSnapshot after =
                files(file, "entryPoints: {a: {address: ':2', http: {middlewares: [b@file]}}}\nlog: {level: INFO}");

        assertThat(after.changesOf(file, before))
                .containsExactly(
                        "- entryPoints.a.address: :1",
                        "+ entryPoints.a.address: :2",
                        "+ entryPoints.a.http.middlewares: b@file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            watcher.yaml           | {notify: [], notify: []}                          | duplicate key
            traefik/traefik.yml    | log: [                                            | syntax error in line 1
            traefik/traefik.yml    | entryPoints: {a: {http: {middlewares: [b@file]}}} | b@file, which no file
            traefik/dynamic/a.yaml | http: {middlewares: {}}                           | empty section
            traefik/dynamic/a.yaml | http: {middlewares: {a: {basicOut: {realm: a}}}}  | unknown key
            """)
    void errorsAreFoundBeforeAProgramReadsTheFile(String file, String text, String error) {
        assertThat(files(file, text).errors(false)).singleElement().asString().contains(file, error);
    }
}
