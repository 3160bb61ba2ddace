package org.bolabaden.outrider.oracle.certificates;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The records of a round, by server and zone. The edges' addresses end with the given numbers. Pure. */
final class SituationZones {
    static final String ZONE = "example.org";

    /** An address that every edge has on its loopback, and that the CA cannot reach. */
    static final String LAN = "192.168.7.1";

    static final String IPV4 = "198.51.100.";
    static final String IPV6 = "2001:db8::";

    /** The zones that take the owner's key. */
    final Map<String, List<String>> provider = new TreeMap<>();

    /** The root, and the zones of other providers. */
    final Map<String, List<String>> elsewhere = new TreeMap<>();

    /** The zones that the nodes' resolver answers by itself. */
    final Map<String, List<String>> inner = new TreeMap<>();

    private final List<Integer> edges;

    SituationZones(CertificateRound round, List<Integer> edges) {
        this.edges = edges;
        zone(elsewhere, ".")
                .addAll(List.of(
                        "ns.provider.net. A " + NameServers.PROVIDER,
                        "ns.elsewhere.net. A " + NameServers.ELSEWHERE,
                        "ns.inner.net. A " + NameServers.INNER,
                        ZONE + ". NS ns.provider.net."));
        add(zone(elsewhere, "."), "edge.hosting.net", edges("A " + IPV4));
        add(zone(provider, ZONE), "*." + ZONE, edges("A " + IPV4));
        if (round.innerZone()) {
            add(zone(inner, ZONE), "*." + ZONE, List.of("A " + LAN));
        }
        round.situations().forEach(site -> {
            publish(site);
            shadow(site);
        });
    }

    private void publish(Situation site) {
        List<String> zone = switch (site.place()) {
            case CHILD_ZONE_AT_THE_PROVIDER -> delegate(site, zone(provider, ZONE), provider, "provider");
            case CHILD_ZONE_ELSEWHERE -> delegate(site, zone(provider, ZONE), elsewhere, "elsewhere");
            case DOMAIN_AT_THE_PROVIDER -> delegate(site, zone(elsewhere, "."), provider, "provider");
            case DOMAIN_ELSEWHERE -> delegate(site, zone(elsewhere, "."), elsewhere, "elsewhere");
            default -> zone(provider, ZONE);
        };
        if (site.place() == Situation.Place.UNDER_THE_WILDCARD) {
            return;
        }
        boolean apex = provider.containsKey(site.domain()) || elsewhere.containsKey(site.domain());
        site.names().forEach(name -> add(zone, name, records(site.addresses(), apex && name.equals(site.domain()))));
        if (site.place() == Situation.Place.CNAME_AT_THE_CHALLENGE
                || site.place() == Situation.Place.CHALLENGE_DELEGATED) {
            Stream.concat(Stream.of(site.domain(), site.host()), site.names().stream())
                    .distinct()
                    .forEach(name -> divert(site, name, zone));
        }
    }

    private void divert(Situation site, String name, List<String> zone) {
        String challenge = "_acme-challenge." + name;
        if (site.place() == Situation.Place.CNAME_AT_THE_CHALLENGE) {
            zone.add("%s. CNAME %s.challenges.%s.".formatted(challenge, name.replace('.', '-'), ZONE));
        } else {
            zone.add(challenge + ". NS ns.elsewhere.net.");
            elsewhere.put(challenge, new ArrayList<>());
        }
    }

    private static List<String> delegate(
            Situation site, List<String> parent, Map<String, List<String>> server, String name) {
        parent.add("%s. NS ns.%s.net.".formatted(site.domain(), name));
        return zone(server, site.domain());
    }

    /** Pebble asks only the first address, IPv6 before IPv4, and the servers answer in ascending order. */
    private List<String> records(Situation.Addresses addresses, boolean apex) {
        List<String> ipv4 = edges("A " + IPV4);
        return switch (addresses) {
            case IPV4 -> ipv4;
            case BOTH_FAMILIES -> with(ipv4, edges("AAAA " + IPV6));
            case IPV6 -> edges("AAAA " + IPV6);
            case CNAME -> apex ? ipv4 : List.of("CNAME edge.hosting.net.");
            case DEAD_IPV6 -> with(ipv4, List.of("AAAA " + IPV6 + "dead"));
            case DEAD_LAST -> with(ipv4, List.of("A " + IPV4 + "249"));
            case DEAD_FIRST -> with(ipv4, List.of("A " + IPV4 + "2"));
            case OLD_SERVER -> List.of("A " + NameServers.ELSEWHERE);
            case LAN -> List.of("A " + LAN);
            case NONE -> List.of("TXT nothing");
        };
    }

    private void shadow(Situation site) {
        List<String> records = switch (site.view()) {
            case PUBLIC -> List.of();
            case LAN -> List.of("A " + LAN);
            case ROUTERS_PAGE -> List.of("A " + NameServers.ELSEWHERE);
            case NOTHING -> List.of("TXT nothing");
        };
        if (!records.isEmpty()) {
            site.names().forEach(name -> add(zone(inner, site.domain()), name, records));
        }
    }

    private List<String> edges(String prefix) {
        return edges.stream().map(number -> prefix + number).toList();
    }

    private static List<String> with(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private static List<String> zone(Map<String, List<String>> server, String name) {
        return server.computeIfAbsent(name, _ -> new ArrayList<>());
    }

    private static void add(List<String> zone, String name, List<String> records) {
        records.forEach(record -> zone.add(name + ". " + record));
    }
}
