package org.bolabaden.outrider.core.config.load.settings;

import java.net.InetAddress;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.DnsSettings.AddressSource;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.support.names.HostName;

/** Describes {@code dns.address}. */
final class DnsAddressSourceSchema {
    private static final ScalarSchema<InetAddress> LITERAL = ScalarSchema.text(
                    "an IP address",
                    "an IPv4 or IPv6 address such as 203.0.113.5",
                    text -> Optional.of(text).filter(HostName::isAddress).map(InetAddress::ofLiteral),
                    schema -> schema.put("pattern", "^[0-9A-Fa-f:.]+$"))
            .onlyIf(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress());
    private static final Key<List<InetAddress>> STATIC = Key.optional(
            "static",
            new ListSchema<>(LITERAL, 1, "a list of addresses"),
            "The addresses: one IPv4, one IPv6, or both.");
    private static final Key<String> INTERFACE = Key.optional(
            "interface",
            ScalarSchemas.matching(
                    "the name of an interface", "1 to 15 characters such as eth0", "[A-Za-z0-9._@-]{1,15}"),
            "The network interface to read the address from.");
    private static final Key<Boolean> PRIVATE =
            ScalarSchemas.flag("private", false, "Also accept a private address from the interface.");
    private static final Key<List<URI>> ECHO = Key.optional(
            "echo",
            new ListSchema<>(UrlSchemas.of("an echo service"), 1, "a list of URLs"),
            "URLs that answer with your address and nothing else. For IPv6, include IPv6-only URLs.");
    private static final Key<Integer> AGREE = Key.optional(
            "agree",
            ScalarSchemas.wholeNumber("a number of services", 1, 16),
            2,
            "How many echo URLs must return the same address.");

    static final Schema<AddressSource> SCHEMA = new ShorthandSchema<>(
            LITERAL.map(address -> new AddressSource.Static(List.of(address))),
            FixedKeyMappingSchema.checked(
                            "a mapping such as {interface: eth0}",
                            List.of(STATIC, INTERFACE, PRIVATE, ECHO, AGREE),
                            DnsAddressSourceSchema::build)
                    .eitherOf(List.of(List.of(STATIC), List.of(INTERFACE), List.of(ECHO))));

    private DnsAddressSourceSchema() {}

    private static Optional<AddressSource> build(DecodedMapping mapping) {
        onlyWith(mapping, PRIVATE, INTERFACE);
        onlyWith(mapping, AGREE, ECHO);
        refuseSecond(mapping);
        Optional<AddressSource> written = mapping.get(STATIC).map(AddressSource.Static::new);
        return written.or(() ->
                        mapping.get(INTERFACE).map(name -> new AddressSource.OfInterface(name, mapping.value(PRIVATE))))
                .or(() -> mapping.get(ECHO).map(services -> echo(mapping, services)));
    }

    private static AddressSource echo(DecodedMapping mapping, List<URI> services) {
        int agree = mapping.value(AGREE);
        int different = new HashSet<>(services).size();
        if (agree > different) {
            mapping.error("'agree' is " + agree + ", but 'echo' lists " + different
                    + " distinct URLs; add URLs, or lower 'agree'");
        }
        return new AddressSource.Echo(services, agree);
    }

    private static void refuseSecond(DecodedMapping mapping) {
        Set<RecordType> types = new HashSet<>();
        mapping.list(STATIC).stream()
                .map(RecordType::of)
                .filter(type -> !types.add(type))
                .findFirst()
                .ifPresent(type ->
                        mapping.error("'static' has two addresses for " + type + ", expected one per address family"));
    }

    private static void onlyWith(DecodedMapping mapping, Key<?> key, Key<?> other) {
        if (mapping.has(key) && !mapping.has(other)) {
            mapping.error("'" + key.name() + "' is valid only together with '" + other.name() + "'; remove it");
        }
    }
}
