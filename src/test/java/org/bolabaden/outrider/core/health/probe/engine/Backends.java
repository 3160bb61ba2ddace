package org.bolabaden.outrider.core.health.probe.engine;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.checks.TcpExpectation;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** Backends for tests, with good defaults: {@code Backends.at(port).service("web").body("ok").build()}. */
final class Backends {
    private final String host;
    private final int port;
    private String service = "app";
    private String method = "GET";
    private String path = "/";
    private boolean tcp;
    private HttpVersion version = HttpVersion.HTTP_1_1;
    private Optional<Function<HealthCheckDefinition.Common, HealthCheckDefinition>> other = Optional.empty();
    private Map<String, String> headers = Map.of();
    private Optional<HealthCheckDefinition.Http.Expectation> expectation = Optional.empty();
    private Optional<HealthCheckTlsSettings> checkTls = Optional.empty();
    private Optional<EscapedBytes> send = Optional.empty();
    private Optional<TcpExpectation> expect = Optional.empty();
    private boolean follow;
    private Optional<String> checkAddress = Optional.empty();
    private Optional<Integer> checkPort = Optional.empty();
    private Optional<String> hostHeader = Optional.empty();
    private Optional<String> body = Optional.empty();
    private Optional<URI> url = Optional.empty();
    private Duration interval = Duration.ofSeconds(2);
    private Duration timeout = Duration.ofMillis(500);
    private Weight weight = Weight.DEFAULT;
    private BackendTls tls = BackendTls.DEFAULT;

    private Backends(String host, int port) {
        this.host = host;
        this.port = port;
    }

    static Backends at(int port) {
        return at("127.0.0.1", port);
    }

    static Backends at(String host, int port) {
        return new Backends(host, port);
    }

    Backends service(String value) {
        service = value;
        return this;
    }

    Backends method(String value) {
        method = value;
        return this;
    }

    Backends path(String value) {
        path = value;
        return this;
    }

    Backends tcp() {
        tcp = true;
        return this;
    }

    Backends http2() {
        version = HttpVersion.HTTP_2;
        return this;
    }

    /** Uses a gRPC check. An empty service name asks about the whole server. */
    Backends grpc(String service) {
        return check(common -> new HealthCheckDefinition.Grpc(common, service, hostHeader, checkTls));
    }

    Backends command(String... words) {
        return check(common -> new HealthCheckDefinition.Exec(common, List.of(words)));
    }

    /** A check of another kind than HTTP and TCP. */
    Backends check(Function<HealthCheckDefinition.Common, HealthCheckDefinition> kind) {
        other = Optional.of(kind);
        return this;
    }

    /** Sets the one extra header of the request. */
    Backends header(String name, String value) {
        headers = Map.of(name, value);
        return this;
    }

    /** All that an HTTP answer must have. */
    Backends expecting(HealthCheckDefinition.Http.Expectation value) {
        expectation = Optional.of(value);
        return this;
    }

    /** Sets TLS for the check, independently of the traffic's TLS. */
    Backends checkTls(HealthCheckTlsSettings value) {
        checkTls = Optional.of(value);
        return this;
    }

    Backends following() {
        follow = true;
        return this;
    }

    Backends send(String written) {
        tcp = true;
        send = EscapedBytes.parse(written);
        return this;
    }

    Backends expect(String written) {
        tcp = true;
        expect = TcpExpectation.parse(written);
        return this;
    }

    Backends checkAt(String host, int checked) {
        checkAddress = Optional.of(host);
        checkPort = Optional.of(checked);
        return this;
    }

    Backends hostHeader(String value) {
        hostHeader = Optional.of(value);
        return this;
    }

    Backends body(String value) {
        body = Optional.of(value);
        return this;
    }

    Backends url(String value) {
        url = Optional.of(URI.create(value));
        return this;
    }

    Backends every(Duration value) {
        interval = value;
        return this;
    }

    Backends timeout(Duration value) {
        timeout = value;
        return this;
    }

    Backends weight(Weight value) {
        weight = value;
        return this;
    }

    Backends authorities(Path file) {
        tls = new BackendTls(Optional.of(file), tls.serverName());
        return this;
    }

    Backends serverName(String name) {
        tls = new BackendTls(tls.ca(), Optional.of(name));
        return this;
    }

    Backend build() {
        HealthCheckDefinition.Schedule schedule = new HealthCheckDefinition.Schedule(interval, timeout);
        HealthCheckDefinition.Common common = new HealthCheckDefinition.Common(schedule, checkAddress, checkPort);
        HealthCheckDefinition check = other.map(kind -> kind.apply(common))
                .orElseGet(() -> tcp
                        ? new HealthCheckDefinition.Tcp(common, send, expect, checkTls)
                        : new HealthCheckDefinition.Http(
                                common,
                                new HealthCheckDefinition.Http.Request(method, path, hostHeader, headers, follow),
                                expectation.orElseGet(() ->
                                        HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, body)),
                                checkTls,
                                version));
        BackendId id = new BackendId(new ServiceName(service), new Endpoint(host, port));
        return new Backend(id, new NodeName(host), new Endpoint(host, port), false, weight, url, tls, check);
    }
}
