package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said of keys for sites that cannot work. */
class SiteErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            http: {a.org: {B}, b: {hosts: [A.org], B}}                              | duplicate name of a service
            http: {a.org: {paths: [/x], B}, b: {hosts: [a.org], paths: [/x/], B}}   | duplicate path at the host
            http: {'*.a.org': {B}, b: {aliases: ['*.a.org'], B}}                    | expected it once
            http: {a.org: {B}, b.org: {redirects: {a.org: 'https://b.org'}, B}}     | expected it once
            http: {a.org: {paths: [api], B}}                                        | expected a path such as /api
            http: {a.org: {paths: [/api/*], B}}                                     | which is a prefix
            http: {a.org: {paths: [/a/../b], B}}                                    | is not a request path
            http: {a.org: {strip_path: true, B}}                                    | there is no path to strip
            http: {a.org: {allow: [], B}}                                           | at least one address
            http: {a.org: {allow: [10.0.0.0/33], B}}                                | a network such as 10.8.0.0/24
            http: {a.org: {rate_limit: 100, B}}                                     | such as 20/s
            http: {a.org: {response_headers: {X: "a\\nb"}, B}}                      | on one line
            http: {a.org: {redirects: {/a/*: /a/b}, B}}                             | redirected for ever
            http: {a.org: {basic_auth: users, cache: 1m, B}}                        | would let caches serve protected pages to any client
            http: {a.org: {sticky: true, backends: ['https://b.org']}}              | expected backends with host and port
            http: {'*.a.org': {https: {options: o}, B}}                             | expected full host names
            http: {a.org: {https: {options: o}, B}, b: {hosts: [a.org], paths: [/x], B}} | expected the same https.options
            http: {a.org: {tls: {verify: false, ca: ca.pem}, B}}                    | expected either
            tcp: {a: {port: 1, sni: [a.org], B}, b: {port: 1, sni: [A.org], B}}     | duplicate SNI name at this port
            tcp: {a: {port: 1, sni: [a.org], B}, b: {port: 1, accept_proxy: ['::1'], B}} | expected the same accept_proxy
            tcp: {a: {port: 1, sni: [a.org], B}, b: {port: 1, public: true, B}} | expected the same value of public
            http: {a.org: {planted: staff, B}}                                      | 'planted'
            http: {a.org: {forward_auth: {url: 'http://b.org', planted: staff}, B}} | 'planted'
            http: {a.org: {https: {planted: staff}, B}}                             | 'planted'
            tcp: {a: {port: 1, planted: staff, B}}                                  | 'planted'
            discovery: {planted: staff}                                             | 'planted'
            udp: {dns: {port: 53, B}}                                               | 'udp' is not supported
            """)
    void eachGetsOneLineWithItsRemedy(String services, String said, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("services.yaml"), "version: 1\n" + services.replace("B}", "backends: ['node1:80']}"));

        assertThat(ConfigurationDirectory.ofFile(file, Map.of()).lint())
                .singleElement()
                .asString()
                .contains("services.yaml:2:", said);
    }
}
