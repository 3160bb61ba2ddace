package org.bolabaden.outrider.core.config.settings;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The settings for this node's public DNS records.
 *
 * @param provider the host of the zone
 * @param names the names whose records get this node's address, in lower case; a wildcard begins with {@code *.}
 * @param types the record types to publish
 * @param ttl how long resolvers may cache a response, in whole seconds
 * @param proxied whether clients come through Cloudflare's proxy, which has its own TTL
 * @param address how this node's public address is found
 * @param adopt whether to take over a record that has no owner mark but already has this node's address
 * @param interval the time between readings of the zone
 * @param withdrawal when records are removed
 */
public record DnsSettings(
        Provider provider,
        List<String> names,
        Set<RecordType> types,
        Duration ttl,
        boolean proxied,
        AddressSource address,
        boolean adopt,
        Duration interval,
        Withdrawal withdrawal) {
    public DnsSettings {
        names = List.copyOf(names);
        types = Set.copyOf(types);
    }

    /**
     * Returns the zone's domain. If a Cloudflare zone is known only by its id, returns the names that are certain to be
     * in it.
     */
    public List<String> domains() {
        Optional<String> zone = switch (provider) {
            case Cloudflare cloudflare -> cloudflare.zone();
            case Rfc2136 server -> Optional.of(server.zone());
        };
        return zone.map(List::of)
                .orElseGet(() -> names.stream()
                        .map(name -> name.replaceFirst("^\\*\\.", ""))
                        .toList());
    }

    /** A kind of address record. */
    public enum RecordType {
        A,
        AAAA;

        /** Returns the record type for an address: A for IPv4, AAAA for IPv6. */
        public static RecordType of(InetAddress address) {
            return address instanceof Inet4Address ? A : AAAA;
        }
    }

    /** The service that hosts the DNS zone. */
    public sealed interface Provider {
        /** Returns the provider's name as watcher.yaml spells it. */
        default String word() {
            return switch (this) {
                case Cloudflare cloudflare -> "cloudflare";
                case Rfc2136 server -> "rfc2136";
            };
        }
    }

    /**
     * Cloudflare, or a service with the same API.
     *
     * @param api the base URL, including {@code /client/v4}
     * @param zone the zone's name; if empty, CF_ZONE_ID or the record names determine the zone
     * @param tokenFile the file whose first line is the token; if empty, the token is in CF_API_TOKEN
     * @param secrets where CF_API_TOKEN and CF_ZONE_ID are looked for if the environment lacks them
     */
    public record Cloudflare(URI api, Optional<String> zone, Optional<Path> tokenFile, Path secrets)
            implements Provider {}

    /**
     * A name server that takes dynamic updates (RFC 2136).
     *
     * @param server the zone's primary
     * @param keyFile the file with the TSIG key; empty: updates are not signed
     */
    public record Rfc2136(Endpoint server, String zone, Optional<Path> keyFile) implements Provider {}

    /** Where this node's public address is found. */
    public sealed interface AddressSource {
        /** The addresses are written in watcher.yaml. */
        record Static(List<InetAddress> addresses) implements AddressSource {
            public Static {
                addresses = List.copyOf(addresses);
            }
        }

        /**
         * The address is that of a network interface.
         *
         * @param name the interface's name, such as {@code eth0}
         * @param privateToo whether a private address is accepted too
         */
        record OfInterface(String name, boolean privateToo) implements AddressSource {}

        /**
         * The address comes from echo services, which answer with the address that a request came from.
         *
         * @param agree how many services must report the same address
         */
        record Echo(List<URI> services, int agree) implements AddressSource {
            public Echo {
                services = List.copyOf(services);
            }
        }
    }

    /**
     * When the DNS records of this node or of a peer are removed.
     *
     * @param onDrain whether this node's records are removed while it is drained
     * @param edge the check of this node's proxies, whose failure removes its records; empty for no check
     * @param deadPeersAfter how long a majority must see a peer as dead before its records are removed; empty for never
     */
    public record Withdrawal(boolean onDrain, Optional<EdgeCheck> edge, Optional<Duration> deadPeersAfter) {
        public static final Withdrawal DEFAULT = new Withdrawal(true, Optional.empty(), Optional.empty());
    }

    /**
     * A check of this node's own proxies, made the way a client reaches them.
     *
     * @param url the URL to request; empty to follow the sidecar's own view of its proxies, which costs no request
     * @param host the host name to ask for; empty for the URL's host
     * @param status the status codes that pass; empty for any
     * @param after how long the check must fail before the records are removed
     */
    public record EdgeCheck(
            Optional<URI> url, Optional<String> host, Optional<HttpStatusRanges> status, Duration after) {}
}
