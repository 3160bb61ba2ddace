package org.bolabaden.outrider.apply.dns.update;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.DnsSettings;

/** Adds and removes TXT records by dynamic updates (RFC 2136). */
final class Rfc2136Texts implements ZoneTexts {
    private static final int TTL = 10;

    private final DnsSettings.Rfc2136 settings;
    private final NameServer server;

    Rfc2136Texts(DnsSettings.Rfc2136 settings) {
        this.settings = settings;
        this.server = new NameServer(settings.server());
    }

    @Override
    public void add(Text text) throws ZoneException {
        // Require that the name is no CNAME. The server would otherwise ignore the record and still report success.
        update(
                List.of(WireRecord.absent(text.name(), WireRecord.CNAME)),
                WireRecord.text(text.name(), text.value(), TTL));
    }

    @Override
    public void remove(Text text) throws ZoneException {
        update(List.of(), WireRecord.text(text.name(), text.value(), 0).removed());
    }

    private void update(List<WireRecord> demands, WireRecord change) throws ZoneException {
        try {
            int rcode = server.update(settings.zone(), demands, List.of(change), key())
                    .rcode();
            if (rcode != 0) {
                String words = NameServer.words(rcode);
                throw new IOException(words.equals("YXRRSET") ? change.name() + " is a CNAME, expected none" : words);
            }
        } catch (IOException failed) {
            throw ZoneException.because("name server " + settings.server() + ": " + failed.getMessage());
        }
    }

    @Override
    public List<String> nameServers(String name) {
        try {
            List<String> all = new ArrayList<>();
            for (WireRecord record : ask(settings.zone(), WireRecord.NS)) {
                String host = record.text();
                all.add(host.endsWith("." + settings.zone()) ? address(host) : host);
            }
            return all;
        } catch (IOException unknown) {
            return List.of();
        }
    }

    /** Resolves a name server inside the zone by asking the zone's own primary, which has the current address. */
    private String address(String host) throws IOException {
        List<WireRecord> found = ask(host, WireRecord.A);
        return found.isEmpty()
                ? host
                : InetAddress.getByAddress(found.getFirst().data().array()).getHostAddress();
    }

    private List<WireRecord> ask(String name, int type) throws IOException {
        return server.query(name, type, key()).answers().stream()
                .filter(record -> record.type() == type)
                .toList();
    }

    private Optional<TsigKey> key() throws IOException {
        return settings.keyFile().isPresent()
                ? Optional.of(TsigKey.read(settings.keyFile().get()))
                : Optional.empty();
    }
}
