package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.AddressSource;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Cloudflare;
import org.bolabaden.outrider.core.config.settings.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Rfc2136;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Withdrawal;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Describes {@code dns:}. */
final class DnsSchema {
    private static final String CLOUDFLARE = "cloudflare";
    private static final String RFC2136 = "rfc2136";
    private static final String LABELS =
            "[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?(\\.[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?)+";

    private static final Key<String> PROVIDER = Key.required(
            "provider",
            ScalarSchemas.word("a provider", List.of(CLOUDFLARE, RFC2136), word -> word),
            "Where the zone is: Cloudflare, or a name server that takes dynamic updates (RFC 2136).");
    private static final Key<List<ValueWithPosition<String>>> NAMES = Key.required(
            "names",
            new ListSchema<>(
                    ScalarSchemas.matching(
                                    "the name of a record",
                                    "a full name such as www.example.org or \"*.example.org\"",
                                    "(\\*\\.)?" + LABELS)
                            .onlyIf(name -> name.length() <= 253)
                            .map(name -> name.toLowerCase(Locale.ROOT))
                            .located(),
                    1,
                    "a list of names"),
            "The DNS names that point to this node.");
    private static final Key<String> ZONE = Key.optional(
            "zone",
            ScalarSchemas.matching("the name of a zone", "a name such as example.org", LABELS)
                    .map(name -> name.toLowerCase(Locale.ROOT)),
            "The zone. Needed for rfc2136. Default for cloudflare: CF_ZONE_ID, or looked up from `names`.");
    private static final Key<List<RecordType>> TYPES = Key.optional(
            "types",
            new ListSchema<>(
                    ScalarSchemas.word("a type", List.of(RecordType.values()), RecordType::name), 1, "a list of types"),
            "The record types to manage: A, AAAA. Default: the types of the static addresses, else A.");
    private static final Key<Duration> TTL = Key.optional(
            "ttl",
            ScalarSchemas.duration("30s", "1d").onlyIf(ttl -> ttl.toMillisPart() == 0),
            Duration.ofMinutes(1),
            "How long resolvers may keep an answer.");
    private static final Key<Boolean> PROXIED =
            ScalarSchemas.flag("proxied", false, "Have clients come through Cloudflare's proxy.");
    private static final Key<AddressSource> ADDRESS =
            Key.required("address", DnsAddressSourceSchema.SCHEMA, "This node's public address, or where to find it.");
    private static final Key<Boolean> ADOPT = ScalarSchemas.flag(
            "adopt",
            false,
            "Take over a record without Outrider's tag that has this node's address already. It keeps its TTL, proxy and comment.");
    private static final Key<Duration> INTERVAL = Key.optional(
            "interval", ScalarSchemas.duration("1s", "1h"), Duration.ofMinutes(1), "How often the zone is read.");

    private static final Key<Boolean> ON_DRAIN =
            ScalarSchemas.flag("drain", true, "Withdraw the records while this node is drained.");
    private static final Key<URI> CHECK = Key.optional(
            "check",
            UrlSchemas.of("this node's proxy"),
            "The URL to probe on this host, every 5 s. Default: none, and a proxy is dead when `outrider"
                    + " status` says so.");
    private static final Key<String> HOST =
            Key.optional("host", ScalarSchemas.HOST, "The host name for that probe. Default: the URL's.");
    private static final Key<HttpStatusRanges> STATUS = Key.optional(
            "status",
            ScalarSchema.text(
                    "a set of status codes",
                    "codes and ranges such as 200-399 or 200,204",
                    text -> Optional.of(HttpStatusRanges.parse(text)),
                    schema -> schema.put("pattern", "^[0-9]{3}(-[0-9]{3})?(,[0-9]{3}(-[0-9]{3})?)*$")),
            "The status codes that are good, in quotes. Default: any answer.");
    private static final Key<Duration> AFTER = Key.optional(
            "after",
            ScalarSchemas.duration("1s", "1h"),
            Duration.ofSeconds(30),
            "How long the proxy must be unhealthy before the withdrawal.");
    private static final Key<EdgeCheck> EDGE = Key.optional(
            "unhealthy_edge",
            FixedKeyMappingSchema.checked(
                    "a mapping such as {after: 30s}", List.of(CHECK, HOST, STATUS, AFTER), DnsSchema::edgeCheck),
            "Withdraw the records while this node's proxies do not respond.");
    private static final Key<Withdrawal> WITHDRAW_ON = Key.optional(
            "withdraw_on",
            FixedKeyMappingSchema.of(
                    "a mapping with drain or unhealthy_edge",
                    List.of(ON_DRAIN, EDGE),
                    mapping -> new Withdrawal(mapping.value(ON_DRAIN), mapping.get(EDGE), Optional.empty())),
            "When to remove this node's records. A name's last record is never removed.");
    private static final Key<Duration> DEAD_AFTER = Key.required(
            "after", ScalarSchemas.duration("1m", "7d"), "How long a majority of the nodes must see the node down.");
    private static final Key<Duration> DEAD_PEERS = Key.optional(
            "withdraw_dead_peers",
            FixedKeyMappingSchema.of(
                    "a mapping such as {after: 1m}", List.of(DEAD_AFTER), mapping -> mapping.value(DEAD_AFTER)),
            "Remove the records of a dead node. Default: never; the installer writes `{after: 1m}`.");

    private static final Key<Endpoint> SERVER =
            Key.optional("server", ScalarSchemas.ENDPOINT, "The primary name server of the zone, for rfc2136.");
    private static final Key<Path> KEY_FILE = FilePathSchemas.key(
            "key_file",
            "File with the TSIG key, as tsig-keygen writes it, or as [ALGORITHM:]NAME:SECRET, for rfc2136.");
    private static final Key<URI> API_URL = Key.optional(
            "api_url",
            UrlSchemas.of("an API"),
            URI.create("https://api.cloudflare.com/client/v4"),
            "The URL of Cloudflare's API.");
    private static final Key<Path> TOKEN_FILE = FilePathSchemas.key(
            "token_file",
            "File with Cloudflare's API token in its first line. Default: CF_API_TOKEN of the environment, or of"
                    + " secrets.env.");

    static final FixedKeyMappingSchema<DnsSettings> SCHEMA = FixedKeyMappingSchema.checked(
            "a mapping such as {provider: cloudflare, names: [\"*.example.org\"], address: {interface: eth0}}",
            List.of(
                    PROVIDER,
                    NAMES,
                    ZONE,
                    TYPES,
                    TTL,
                    PROXIED,
                    ADDRESS,
                    ADOPT,
                    INTERVAL,
                    WITHDRAW_ON,
                    DEAD_PEERS,
                    SERVER,
                    KEY_FILE,
                    API_URL,
                    TOKEN_FILE),
            DnsSchema::build);

    private DnsSchema() {}

    private static Optional<DnsSettings> build(DecodedMapping mapping) {
        refuseOfOthers(mapping);
        List<String> names = names(mapping);
        // The provider is read first, so that its errors are reported even if the names are missing.
        Optional<DnsSettings.Provider> chosen = provider(mapping);
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return chosen.flatMap(provider -> mapping.get(ADDRESS)
                .map(address -> new DnsSettings(
                        provider,
                        names,
                        types(mapping, address),
                        mapping.value(TTL),
                        mapping.value(PROXIED),
                        address,
                        mapping.value(ADOPT),
                        mapping.value(INTERVAL),
                        withdrawal(mapping))));
    }

    private static Optional<EdgeCheck> edgeCheck(DecodedMapping mapping) {
        if (!mapping.has(CHECK) && (mapping.has(HOST) || mapping.has(STATUS))) {
            mapping.error("'check' is missing, expected the URL to which 'host' and 'status' belong");
        }
        return Optional.of(
                new EdgeCheck(mapping.get(CHECK), mapping.get(HOST), mapping.get(STATUS), mapping.value(AFTER)));
    }

    private static Withdrawal withdrawal(DecodedMapping mapping) {
        Withdrawal own = mapping.get(WITHDRAW_ON).orElse(Withdrawal.DEFAULT);
        return new Withdrawal(own.onDrain(), own.edge(), mapping.get(DEAD_PEERS));
    }

    /** Returns the record names, and reports any that is repeated or lies outside the zone. */
    private static List<String> names(DecodedMapping mapping) {
        ErrorCollector errors = mapping.cursor().errors();
        Optional<String> zone = mapping.get(ZONE);
        Set<String> known = new LinkedHashSet<>();
        for (ValueWithPosition<String> name : mapping.list(NAMES)) {
            String shown = ConfigExcerptRedactor.name(name.value());
            if (!known.add(name.value())) {
                errors.add(name, shown + " is listed twice, expected it once");
            }
            if (zone.isPresent() && !isIn(name.value(), zone.get())) {
                errors.add(
                        name,
                        shown + " is not in the zone, expected a name in " + ConfigExcerptRedactor.part(zone.get()));
            }
        }
        return List.copyOf(known);
    }

    private static boolean isIn(String name, String zone) {
        return name.equals(zone) || name.endsWith("." + zone);
    }

    private static Set<RecordType> types(DecodedMapping mapping, AddressSource address) {
        Set<RecordType> types = EnumSet.noneOf(RecordType.class);
        types.addAll(mapping.list(TYPES));
        if (address instanceof AddressSource.Static written) {
            Set<RecordType> there = EnumSet.noneOf(RecordType.class);
            written.addresses().forEach(one -> there.add(RecordType.of(one)));
            types.stream()
                    .filter(type -> !there.contains(type))
                    .forEach(type -> mapping.error("'types' has " + type
                            + ", and 'address' has none of that kind; expected such an address, or remove that type"));
            types.addAll(types.isEmpty() ? there : Set.of());
        }
        if (types.isEmpty()) {
            types.add(RecordType.A);
        }
        return types;
    }

    private static Optional<DnsSettings.Provider> provider(DecodedMapping mapping) {
        return mapping.get(PROVIDER)
                .flatMap(word -> word.equals(CLOUDFLARE) ? Optional.of(cloudflare(mapping)) : rfc2136(mapping));
    }

    private static DnsSettings.Provider cloudflare(DecodedMapping mapping) {
        if (mapping.value(PROXIED) && mapping.has(TTL)) {
            mapping.error(
                    "'ttl' has no effect with 'proxied: true', because Cloudflare sets the TTL; remove 'ttl' or 'proxied'");
        }
        return new Cloudflare(
                mapping.value(API_URL),
                mapping.get(ZONE),
                mapping.get(TOKEN_FILE),
                mapping.cursor().file().resolve(Path.of("secrets.env")));
    }

    private static Optional<DnsSettings.Provider> rfc2136(DecodedMapping mapping) {
        for (Key<?> needed : List.of(SERVER, ZONE)) {
            if (!mapping.has(needed)) {
                mapping.error("'" + needed.name() + "' is missing, expected "
                        + needed.schema().expected() + " with provider: rfc2136");
            }
        }
        return mapping.get(SERVER)
                .flatMap(server -> mapping.get(ZONE).map(zone -> new Rfc2136(server, zone, mapping.get(KEY_FILE))));
    }

    /** Reports keys that belong to the other DNS provider, which would otherwise be ignored silently. */
    private static void refuseOfOthers(DecodedMapping mapping) {
        String provider = mapping.get(PROVIDER).orElse("");
        List<Key<?>> others = switch (provider) {
            case CLOUDFLARE -> List.of(SERVER, KEY_FILE);
            case RFC2136 -> List.of(PROXIED, API_URL, TOKEN_FILE);
            default -> List.of();
        };
        others.stream()
                .filter(mapping::has)
                .forEach(key -> mapping.error(
                        "'" + key.name() + "' does not belong to provider: " + provider + "; remove that key"));
    }
}
