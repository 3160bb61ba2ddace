package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a URL leads. */
class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "https://my_node,           my_node:443",
        "http://my_node:8080,       my_node:8080",
        "http://10.8.0.1/,          10.8.0.1:80",
        "https://[2001:db8::1]:8443, [2001:db8::1]:8443"
    })
    void anyHostThatANodeMayHaveIsRead(URI url, String endpoint) {
        assertThat(Endpoint.of(url)).hasToString(endpoint);
    }
}
