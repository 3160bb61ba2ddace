package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Adds and removes TXT records by dynamic updates (RFC 2136), in any zone of the server. */
final class Rfc2136TxtRecords implements TxtRecordClient {
    private static final int TTL = 10;

    private final DnsSettings.Rfc2136 settings;
    private final NameServerClient server;
    private final Map<String, String> zones = new HashMap<>();

    Rfc2136TxtRecords(DnsSettings.Rfc2136 settings) {
        this.settings = settings;
        this.server = new NameServerClient(settings.server());
    }

    @Override
    public String zoneOf(String name) throws ZoneException {
        try {
            String zone = zones.get(name);
            if (zone == null) {
                zone = findZone(name);
                zones.put(name, zone);
            }
            return zone;
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    /** Walks up to the first name that has an SOA record. A referral on the way shows a delegation. */
    private String findZone(String name) throws IOException, ZoneException {
        Optional<String> referred = Optional.empty();
        List<String> candidates = new ArrayList<>(CloudflareZone.above(name));
        candidates.add(name.substring(name.lastIndexOf('.') + 1));
        for (String candidate : candidates) {
            Message response = server.query(candidate, Type.SOA, key());
            boolean authoritative = response.getHeader().getFlag(Flags.AA);
            boolean apex = authoritative
                    && !DnsRecords.answers(response, candidate, Type.SOA).isEmpty();
            if (apex && referred.isPresent()) {
                throw ZoneException.foreign(referred.get() + " is delegated to other name servers");
            } else if (apex || candidate.equals(settings.zone())) {
                return candidate;
            } else if (!authoritative) {
                referred = Optional.of(candidate);
            }
        }
        throw ZoneException.foreign("name server " + settings.server() + " has no zone for " + name);
    }

    @Override
    public void add(Text text) throws ZoneException {
        try {
            DynamicUpdateClient zone = open(text.name());
            new WildcardPreservingCnames(zone).add(text);
            Update update = zone.begin();
            // Require that the name is no CNAME. The server would otherwise ignore the record and still report success.
            update.absent(DnsRecords.name(text.name()), Type.CNAME);
            update.add(DnsRecords.text(text.name(), text.value(), TTL));
            if (!zone.update(update)) {
                throw new IOException(text.name()
                        + " is a CNAME, which Outrider does not follow; delete it, or use the ACME client lego"
                        + " (docs/certificates.md#wildcards-at-any-dns-provider)");
            }
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    @Override
    public void remove(Text text) throws ZoneException {
        try {
            DynamicUpdateClient zone = open(text.name());
            Update update = zone.begin();
            update.delete(DnsRecords.text(text.name(), text.value(), 0));
            zone.update(update);
            new WildcardPreservingCnames(zone).remove(text);
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    private ZoneException failure(IOException cause) {
        return ZoneException.because("name server " + settings.server() + ": " + cause.getMessage());
    }

    @Override
    public List<String> nameServers(String name) {
        try {
            DynamicUpdateClient zone = open(name);
            List<String> all = new ArrayList<>();
            for (Record record : zone.query(zone.zone(), Type.NS)) {
                String host = record instanceof NSRecord at
                        ? at.getTarget().canonicalize().toString(true)
                        : "";
                all.add(
                        host.endsWith("." + zone.zone()) || host.endsWith("." + settings.zone())
                                ? address(zone, host)
                                : host);
            }
            return List.copyOf(all);
        } catch (IOException | ZoneException unknown) {
            return List.of();
        }
    }

    /** Resolves a name server inside the zone by asking the zone's own primary, which has the current address. */
    private static String address(DynamicUpdateClient zone, String host) throws IOException {
        List<Record> found = zone.query(host, Type.A);
        return found.isEmpty() ? host : DnsRecords.address(found.getFirst()).getHostAddress();
    }

    private DynamicUpdateClient open(String name) throws IOException, ZoneException {
        return new DynamicUpdateClient(server, zoneOf(name), key());
    }

    private Optional<TsigKey> key() throws IOException {
        return settings.keyFile().isPresent()
                ? Optional.of(TsigKey.read(settings.keyFile().get()))
                : Optional.empty();
    }
}
