package org.bolabaden.outrider.features.fleet.traefik.model;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.names.HostName;

/** An address at which Traefik listens, and the defaults that it gives to the routers there. */
public record EntryPoint(String name, TraefikConfigTree definition) implements ConfigElement {
    /**
     * The proxies that Traefik trusts to report the client's address.
     *
     * @param trustedIps addresses and ranges
     * @param insecure true if Traefik trusts every sender
     */
    public record Trust(List<String> trustedIps, boolean insecure) {
        private static Trust of(TraefikConfigTree settings) {
            return new Trust(
                    settings.at("trustedIPs").texts(), settings.at("insecure").exists());
        }
    }

    /**
     * Returns the name of the entry point for clients: the one with the usual name, else the only one at that port,
     * else the only one there that is not bound to a private address. Otherwise it is empty, since a wrong guess would
     * open an internal entry point to strangers.
     */
    public static Optional<String> forClients(int port, String usual, Map<String, EntryPoint> entryPoints) {
        List<EntryPoint> there = entryPoints.values().stream()
                .filter(one -> one.port() == port && !one.udp())
                .toList();
        List<EntryPoint> open = there.size() > 1
                ? there.stream().filter(one -> !isPrivate(one.host())).toList()
                : there;
        if (entryPoints.containsKey(usual)) {
            return Optional.of(usual);
        }
        return open.size() == 1 ? Optional.of(open.getFirst().name()) : Optional.empty();
    }

    private static boolean isPrivate(String host) {
        return HostName.isAddress(host) && AddressRange.areWith(InetAddress.ofLiteral(host), AddressRange.PRIVATE);
    }

    /** The address that the entry point binds, without brackets; empty for all addresses. */
    public String host() {
        String address = definition.at("address").text();
        return address.substring(0, Math.max(0, address.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
    }

    /** The entry point's port; 0 if its address has none. */
    public int port() {
        return portOf(definition.at("address").text());
    }

    static int portOf(String address) {
        String port = address.substring(address.lastIndexOf(':') + 1).replaceFirst("/.*", "");
        return port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
    }

    public boolean udp() {
        return definition.at("address").text().toLowerCase(Locale.ROOT).endsWith("/udp");
    }

    /**
     * Returns true if the entry point has Traefik's {@code asDefault}. Routers that name no entry point then listen
     * only at those that have it.
     */
    public boolean asDefault() {
        return definition.at("asDefault").exists();
    }

    /** The middlewares that every request passes first, as written. */
    public List<String> middlewares() {
        return definition.at("http", "middlewares").texts();
    }

    /** Returns true if routers without TLS settings get this entry point's. */
    public boolean tls() {
        return definition.at("http", "tls").exists();
    }

    /**
     * The name of the TLS options for routers without TLS settings, as written, or {@code default}; empty if the entry
     * point has no TLS.
     */
    public Optional<String> tlsOptions() {
        String options = definition.at("http", "tls", "options").text();
        return tls() ? Optional.of(options.isEmpty() ? TlsOptions.DEFAULT : options) : Optional.empty();
    }

    /** The entry point or port to which all requests are redirected; empty if they are not. */
    public Optional<String> redirect() {
        TraefikConfigTree target = definition.at("http", "redirections", "entryPoint");
        return target.exists() ? Optional.of(target.at("to").text()) : Optional.empty();
    }

    /** The priority of the redirection, which only routers with a higher one escape; empty if there is none. */
    public OptionalLong redirectPriority() {
        return redirect().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(definition
                        .at("http", "redirections", "entryPoint", "priority")
                        .node()
                        .asLong(Long.MAX_VALUE));
    }

    /** The senders whose {@code X-Forwarded-*} headers Traefik keeps. */
    public Trust forwardedHeaders() {
        return Trust.of(definition.at("forwardedHeaders"));
    }

    /** Returns true if Traefik does not append the peer's address to {@code X-Forwarded-For}. */
    public boolean notAppendXForwardedFor() {
        return definition.at("forwardedHeaders", "notAppendXForwardedFor").exists();
    }

    /** The senders whose PROXY header Traefik believes. */
    public Trust proxyProtocol() {
        return Trust.of(definition.at("proxyProtocol"));
    }

    /**
     * Which encoded characters a path may have, by keys such as {@code allowEncodedSlash}. Missing if the release's
     * defaults hold.
     */
    public TraefikConfigTree encodedCharacters() {
        return definition.at("http", "encodedCharacters");
    }

    /** The time in which a client has to send its request; empty if there is no limit of a second or more. */
    public Optional<Duration> readTimeout() {
        return Optional.of(definition
                        .at("transport", "respondingTimeouts", "readTimeout")
                        .text())
                .filter(time -> time.matches("([0-9]{1,7}h)?([0-9]{1,2}m)?[0-9]{1,2}(\\.[0-9]{1,9})?s"))
                .map(time -> Duration.parse("PT" + time))
                .filter(Duration::isPositive);
    }

    @Override
    public List<String> unknownKeys() {
        return UnknownConfigKeyFinder.of(definition, DynamicConfigSchema.ENTRY_POINT);
    }
}
