package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.protocols.DnsProber;
import org.bolabaden.outrider.core.health.probe.protocols.GrpcProber;
import org.bolabaden.outrider.core.health.probe.protocols.Http1ToHttp2Adapter;
import org.bolabaden.outrider.core.health.probe.protocols.HttpProber;
import org.bolabaden.outrider.core.health.probe.protocols.Prober;
import org.bolabaden.outrider.core.health.probe.protocols.RedisProber;
import org.bolabaden.outrider.core.health.probe.protocols.TcpProber;
import org.bolabaden.outrider.core.health.probe.protocols.TlsProber;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.jspecify.annotations.Nullable;

/** Everything about a backend's check that is the same every time, worked out once: the request's bytes above all. */
final class PreparedCheck {
    final Backend backend;
    final long intervalNanos;
    final long timeoutNanos;
    /**
     * How many nanoseconds the response may take after the request, in a check that Outrider chose itself
     * ({@link HealthCheckDefinition.Schedule#maxWait}); negative for other checks.
     */
    final long maxWaitNanos;
    /** The address to connect to if it is an IP address; empty if a host name must be resolved. */
    final Optional<InetSocketAddress> literal;
    /** Where the check connects: to the backend's own address, unless the check names another. */
    final Endpoint address;

    /** Whether the check names a host of its own. */
    final boolean asksAnotherHost;
    /** Creates the prober for each run; null if the check only connects. */
    final Prober.@Nullable Source probers;
    /** The identity that the backend must prove over TLS; null without TLS. */
    final @Nullable ExpectedTlsIdentity tls;
    /** The version of the PROXY protocol that each connection begins with; 0: none. */
    final int proxyProtocol;
    /** The command of an {@code exec} check; null for the checks that Outrider makes itself. */
    private final @Nullable ExternalCommand command;
    /** The parts of a composite check; empty for a simple check. */
    final List<PreparedCheck> parts;

    private PreparedCheck(Backend backend, Prober.@Nullable Source probers, @Nullable ExpectedTlsIdentity tls) {
        this(backend, probers, tls, null, List.of());
    }

    private PreparedCheck(
            Backend backend,
            Prober.@Nullable Source probers,
            @Nullable ExpectedTlsIdentity tls,
            @Nullable ExternalCommand command,
            List<PreparedCheck> parts) {
        this(backend, probers, tls, command, parts, backend.check().schedule().timeout());
    }

    private PreparedCheck(
            Backend backend,
            Prober.@Nullable Source probers,
            @Nullable ExpectedTlsIdentity tls,
            @Nullable ExternalCommand command,
            List<PreparedCheck> parts,
            Duration timeout) {
        this.backend = backend;
        this.intervalNanos = backend.check().schedule().interval().toNanos();
        this.timeoutNanos = timeout.toNanos();
        this.maxWaitNanos =
                backend.check().schedule().maxWait().map(Duration::toNanos).orElse(-1L);
        this.address = backend.check().common().of(backend.address());
        this.asksAnotherHost = backend.check().common().address().isPresent();
        this.literal = literal(address);
        this.probers = probers;
        this.tls = tls;
        this.command = command;
        this.parts = parts;
        this.proxyProtocol =
                address.equals(backend.address()) ? backend.protocol().proxyProtocol() : 0;
    }

    static PreparedCheck of(Backend backend, ProbeSettings settings) {
        return switch (backend.check()) {
            case HealthCheckDefinition.Tcp tcp -> {
                ExpectedTlsIdentity peer = tlsPeer(backend, false, Optional.empty(), false);
                Prober.Source probers = TcpProber.Source.of(tcp);
                boolean handshakeAlone = probers == null && peer != null;
                yield new PreparedCheck(backend, handshakeAlone ? new TlsProber.Source(Duration.ZERO) : probers, peer);
            }
            case HealthCheckDefinition.Tls tls ->
                new PreparedCheck(
                        backend,
                        new TlsProber.Source(tls.minValidity()),
                        tlsPeer(backend, true, Optional.empty(), false));
            case HealthCheckDefinition.Redis redis ->
                new PreparedCheck(
                        backend, new RedisProber.Source(redis), tlsPeer(backend, false, Optional.empty(), false));
            case HealthCheckDefinition.Exec exec ->
                new PreparedCheck(backend, null, null, ExternalCommand.of(exec, backend, settings), List.of());
            case HealthCheckDefinition.Dns dns -> new PreparedCheck(backend, new DnsProber.Source(dns), null);
            case HealthCheckDefinition.Several several ->
                new PreparedCheck(
                        backend,
                        null,
                        null,
                        null,
                        several.parts().stream()
                                .map(part -> of(backend.with(part), settings))
                                .toList());
            case HealthCheckDefinition.Grpc grpc -> {
                ExpectedTlsIdentity tls = tlsPeer(backend, isTls(backend), grpc.host(), true);
                String host = hostHeader(backend, grpc.host(), settings);
                yield new PreparedCheck(
                        backend, GrpcProber.Source.of(grpc, host, tls != null, settings.userAgent()), tls);
            }
            case HealthCheckDefinition.Http check -> {
                String host = hostHeader(backend, check.request().host(), settings);
                boolean http2 = check.speaksHttp2()
                        || (backend.protocol().http2() && !check.common().elsewhere());
                ExpectedTlsIdentity tls =
                        tlsPeer(backend, isTls(backend), check.request().host(), http2);
                String scheme = tls == null ? "http" : "https";
                Prober.Source http =
                        HttpProber.Source.of(check.request(), check.expect(), scheme, host, settings.userAgent());
                yield new PreparedCheck(backend, http2 ? new Http1ToHttp2Adapter(http, scheme) : http, tls);
            }
        };
    }

    /** Returns the same check with another timeout. */
    PreparedCheck within(Duration timeout) {
        return new PreparedCheck(
                backend,
                probers,
                tls,
                command,
                parts.stream().map(part -> part.within(timeout)).toList(),
                timeout);
    }

    /** Whether Outrider chose this check itself, and no file describes it. */
    boolean isPatient() {
        return maxWaitNanos >= 0;
    }

    /** Returns true if an external command makes the check. */
    boolean runsCommand() {
        return command != null;
    }

    /** Returns true if the check only connects, and exchanges no data. */
    boolean asksForPortAlone() {
        return probers == null && tls == null && command == null && parts.isEmpty();
    }

    /** Returns true if the check uses UDP. */
    boolean overDatagrams() {
        return probers != null && probers.overDatagrams();
    }

    /** Returns the check's command. Call it only if {@link #runsCommand} is true. */
    ExternalCommand command() {
        return Objects.requireNonNull(command, "this health check is not of type exec, so it has no command");
    }

    /** Returns true if the check sends the first bytes, or waits for no bytes at all. */
    boolean speaksFirst() {
        return tls != null || probers == null || probers.speaksFirst();
    }

    /**
     * Returns true if the other check sends the same request to the same address, so that its result holds for this
     * one.
     */
    boolean asksTheSame(PreparedCheck other) {
        return backend.check().equals(other.backend.check())
                && address.equals(other.address)
                && backend.protocol().equals(other.backend.protocol())
                && Objects.equals(tls, other.tls)
                && (probers == null || (other.probers != null && probers.saysTheSame(other.probers)))
                && IntStream.range(0, parts.size()).allMatch(i -> parts.get(i).asksTheSame(other.parts.get(i)));
    }

    /** Returns the hosts, names or addresses, that the check and its parts connect to. */
    Stream<String> hosts() {
        return Stream.concat(Stream.of(address.host()), parts.stream().flatMap(PreparedCheck::hosts));
    }

    /** Returns the host name that a proxy resolves for itself, if this check does not resolve that same name. */
    Optional<String> proxied() {
        String host = backend.url().isPresent()
                ? backend.id().endpoint().host()
                : backend.address().host();
        return (backend.url().isPresent() || asksAnotherHost) && !HostName.isAddress(host)
                ? Optional.of(host)
                : Optional.empty();
    }

    /** Describes the check in a few words, to tell it from the other parts of a composite check. */
    String label() {
        HealthCheckDefinition check = backend.check();
        String what = check instanceof HealthCheckDefinition.Http http
                ? "http " + http.request().path()
                : check.type();
        HealthCheckDefinition.Common common = check.common();
        return common.elsewhere() ? what + " at " + common.of(backend.address()) : what;
    }

    /** Returns true if the check uses TLS by default. A check of another port does so only if the backend has a URL. */
    private static boolean isTls(Backend backend) {
        return backend.tls()
                && (backend.url().isPresent() || !backend.check().common().elsewhere());
    }

    private static String hostHeader(Backend backend, Optional<String> own, ProbeSettings settings) {
        if (own.isPresent()) {
            return bracketed(own.get());
        }
        HealthCheckDefinition.Common common = backend.check().common();
        if (backend.url().isPresent()) {
            URI url = backend.url().get();
            int port = common.port().orElse(url.getPort());
            return bracketed(urlHost(backend, url)) + (port < 0 ? "" : ":" + port);
        }
        return settings.namesHost().test(backend.id().service())
                ? backend.protocol().host().orElse(backend.id().service().value())
                : common.of(backend.id().endpoint()).toString();
    }

    private static @Nullable ExpectedTlsIdentity tlsPeer(
            Backend backend, boolean standard, Optional<String> host, boolean http2) {
        Optional<HealthCheckTlsSettings> own = backend.check().tls();
        if (!own.map(HealthCheckTlsSettings::enabled).orElse(standard)) {
            return null;
        }
        String name = own.flatMap(HealthCheckTlsSettings::serverName)
                .or(backend.backendTls()::serverName)
                .or(() -> host)
                .orElseGet(() -> backend.url()
                        .map(url -> urlHost(backend, url))
                        .orElse(backend.check().common().of(backend.address()).host()));
        return new ExpectedTlsIdentity(
                name,
                own.flatMap(HealthCheckTlsSettings::ca).or(backend.backendTls()::ca),
                own.flatMap(HealthCheckTlsSettings::credentials),
                http2,
                backend.protocol().verified()
                        || own.flatMap(HealthCheckTlsSettings::ca).isPresent());
    }

    private static String urlHost(Backend backend, URI url) {
        // URI gives no host when the name has an underscore, and an IPv6 address in brackets.
        String host = url.getHost();
        return host == null ? backend.id().endpoint().host() : host.replaceAll("[\\[\\]]", "");
    }

    private static String bracketed(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }

    private static Optional<InetSocketAddress> literal(Endpoint endpoint) {
        if (!HostName.isAddress(endpoint.host())) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InetSocketAddress(InetAddress.getByName(endpoint.host()), endpoint.port()));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an address, though it has the shape of one: " + endpoint, e);
        }
    }
}
