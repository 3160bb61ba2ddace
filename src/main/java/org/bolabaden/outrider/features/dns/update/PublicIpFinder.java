package org.bolabaden.outrider.features.dns.update;

import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.settings.DnsSettings.AddressSource;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.PublicIpQuorum;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Finds this node's public addresses. */
record PublicIpFinder(VertxHttpClient http) {
    private static final int MAX_RESPONSE = 64;
    private static final int MAX_QUOTED = 40;

    /**
     * Finds an address for each of the record types. An address that is not certain is reported as unknown.
     *
     * @throws InterruptedException when the thread is asked to stop
     */
    Map<RecordType, DesiredRecord> find(AddressSource source, Set<RecordType> types) throws InterruptedException {
        Function<RecordType, DesiredRecord> of = switch (source) {
            case AddressSource.Static written ->
                type -> known(first(written.addresses(), type), "dns.address has no address for record type " + type);
            case AddressSource.OfInterface one -> ofInterface(one);
            case AddressSource.Echo echo -> ofEcho(echo);
        };
        Map<RecordType, DesiredRecord> found = new EnumMap<>(RecordType.class);
        types.forEach(type -> found.put(type, of.apply(type)));
        return found;
    }

    private static DesiredRecord known(Optional<InetAddress> address, String orElse) {
        return address.<DesiredRecord>map(DesiredRecord.Present::new)
                .orElseGet(() -> new DesiredRecord.Unknown(orElse));
    }

    private static Optional<InetAddress> first(List<InetAddress> addresses, RecordType type) {
        return addresses.stream()
                .filter(address -> RecordType.of(address) == type)
                .min(Comparator.comparing(InetAddress::getHostAddress));
    }

    private static Function<RecordType, DesiredRecord> ofInterface(AddressSource.OfInterface source) {
        String expected = "; in dns.address, name the interface with the address for record type ";
        try {
            NetworkInterface one = NetworkInterface.getByName(source.name());
            if (one == null) {
                return type -> new DesiredRecord.Unknown("there is no interface " + source.name() + expected + type);
            }
            List<InetAddress> all = one.inetAddresses()
                    .filter(address -> !address.isLinkLocalAddress() && !address.isMulticastAddress())
                    .filter(address -> source.privateToo() || PublicAddressClassifier.isPublic(address))
                    .toList();
            String missing =
                    source.name() + " has no " + (source.privateToo() ? "" : "public ") + "address for record type ";
            return type -> known(first(all, type), missing + type);
        } catch (SocketException unreadable) {
            return type -> new DesiredRecord.Unknown(source.name() + ": " + unreadable.getMessage() + expected + type);
        }
    }

    private Function<RecordType, DesiredRecord> ofEcho(AddressSource.Echo source) throws InterruptedException {
        List<InetAddress> responses = new ArrayList<>();
        List<String> descriptions = new ArrayList<>();
        for (URI service : source.services().stream().distinct().toList()) {
            try {
                InetAddress address = ask(service);
                responses.add(address);
                descriptions.add(service.getHost() + " says " + address.getHostAddress());
            } catch (IOException silent) {
                descriptions.add(service.getHost() + ": " + silent.getMessage());
            }
        }
        return type -> known(
                PublicIpQuorum.of(responses, type, source.agree()),
                "fewer than " + source.agree() + " IP echo services agree on an address for record type " + type + ": "
                        + String.join(", ", descriptions));
    }

    private InetAddress ask(URI service) throws IOException, InterruptedException {
        VertxHttpClient.Response response = http.call(VertxHttpClient.request(HttpMethod.GET, service), "");
        String text = response.body().strip();
        if (response.status() != 200) {
            throw new IOException("HTTP " + response.status());
        }
        if (text.length() > MAX_RESPONSE || !HostName.isAddress(text)) {
            throw new IOException("'" + brief(text) + "' is not an IP address");
        }
        InetAddress address = InetAddress.ofLiteral(text);
        if (!PublicAddressClassifier.isPublic(address)) {
            throw new IOException(text + " is not a public address");
        }
        return address;
    }

    private static String brief(String text) {
        return PrintableText.escaped(text, MAX_QUOTED);
    }
}
