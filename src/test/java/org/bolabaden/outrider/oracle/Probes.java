package org.bolabaden.outrider.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * Draws the requests for a router: its example from each source, with a login, with forged headers, with Outrider's
 * own, with odd bytes, and some that go astray.
 */
record Probes(Dice dice, Installation installation) {
    /** Stands for the host that the request is for. */
    private static final String HOST = "HOST";

    private static final List<Map<String, String>> FORGED = List.of(
            Map.of("X-Forwarded-For", Source.LAN.address()),
            Map.of("X-Forwarded-For", "203.0.113.50, 10.99.0.12"),
            Map.of("X-Forwarded-For", Source.LAN.address(), "X-Real-Ip", Source.LAN.address()),
            Map.of("X-Real-Ip", Source.LAN.address(), "Forwarded", "for=" + Source.LAN.address()),
            Map.of("X-Forwarded-Proto", "https", "X-Forwarded-Host", "other.example.org"),
            Map.of("Connection", "X-Forwarded-For, X-Real-Ip"),
            Map.of("Remote-User", "ann"));

    /** With the values that nodes send each other. */
    private static final List<Map<String, String>> OUTRIDERS = List.of(
            Map.of("X-Outrider-Hop", "1"),
            Map.of("X-Outrider-Hop", "2"),
            Map.of("X-Outrider-Hop", "1", "X-Outrider-For", HOST, "X-Outrider-List", "visitor"),
            Map.of("X-Outrider-Hop", "1", "X-Outrider-For", HOST, "X-Outrider-List", "private"),
            Map.of("X-Outrider-Hop", "1", "X-Outrider-List", "10.0.0.0/8,192.168.0.0/16"),
            Map.of("X-Outrider-Hop", "2", "X-Outrider-For", HOST, "X-Outrider-List", "node"),
            Map.of("X-Outrider-Hop", "2", "X-Outrider-For", HOST, "X-Forwarded-For", Source.LAN.address()),
            Map.of("X-Outrider-For", "other.example.org", "X-Outrider-List", "node"),
            Map.of("X-Outrider-To", "guess/outrider:hop:alder/proof", "X-Forwarded-For", Source.LAN.address()),
            Map.of("X-Outrider-Challenge", "traefik"),
            Map.of("Connection", "X-Outrider-Hop, X-Outrider-For, X-Outrider-List", "X-Outrider-List", "visitor"),
            Map.of("Connection", "X-Outrider-To"));

    /** A text such as {@code \xFC} goes out as one byte. Traefik itself refuses some of these. */
    private static final List<String> ODD_BYTES = List.of(
            "gr\\xC3\\xBCn",
            "gr\\xFCn",
            "\\x80\\xFF",
            "a\\x7F",
            "a\\x09b",
            "a\\x01",
            "a#b",
            "\"<{|}>^`",
            "[a]\\",
            "%zz",
            "%25%00",
            "a;b=c",
            "");

    private static final List<String> ODD_NAMES =
            List.of("X_Note", "X.Note", "x-nOTE", "X-Note!#$%&'*+^`|~", "X-Note\\xFC", "X-Note a", "X-Note(a)");

    private static final List<String> PATHS = List.of(
            "/",
            "/api",
            "/api/version",
            "/api/private/x",
            "/admin",
            "/admin/x?view=raw",
            "/.well-known/x",
            "/.well-known/acme-challenge/x",
            "//admin",
            "/api/../admin",
            "/api%2Fprivate",
            "/%61dmin");

    List<Probe> around(ClientRequest example, List<String> hosts) {
        List<Probe> probes = new ArrayList<>();
        sources().forEach(source -> probes.add(from(source, example)));
        probes.add(from(dice.pick(sources()), example.loggedIn()));
        probes.add(from(Source.STRANGER, forged(example, FORGED)));
        ClientRequest perhapsLoggedIn = dice.chance(50) ? example.loggedIn() : example;
        probes.add(from(dice.pick(sources()), forged(perhapsLoggedIn, FORGED)));
        probes.add(from(dice.chance(50) ? Source.STRANGER : dice.pick(sources()), forged(perhapsLoggedIn, OUTRIDERS)));
        probes.add(from(dice.pick(sources()), withOddBytes(example.loggedIn())));
        probes.add(from(dice.pick(sources()), astray(example, hosts)));
        probes.add(from(dice.pick(sources()), astray(example, hosts)));
        return probes;
    }

    Probe fromAny(ClientRequest visit) {
        return from(dice.pick(sources()), dice.chance(50) ? visit.loggedIn() : visit);
    }

    /**
     * Where one node alone has an entry point for the LAN at port 443, the LAN does not find the same entry point at
     * all nodes.
     */
    private List<Source> sources() {
        return installation.has(Trait.INTERNAL_AT_443)
                ? List.of(Source.STRANGER, Source.CDN)
                : List.of(Source.values());
    }

    /** A CDN appends its own client to X-Forwarded-For: a stranger, or the office at 203.0.113.50. */
    private Probe from(Source source, ClientRequest visit) {
        if (source != Source.CDN) {
            return new Probe(source, visit);
        }
        String claimed = visit.headers().getOrDefault("X-Forwarded-For", "");
        String client = dice.pick("203.0.113.7", "203.0.113.50");
        ClientRequest passedOn = visit.with("X-Forwarded-For", claimed.isEmpty() ? client : claimed + ", " + client);
        return new Probe(source, dice.chance(50) ? passedOn.with("X-Forwarded-Proto", "https") : passedOn);
    }

    private ClientRequest forged(ClientRequest visit, List<Map<String, String>> choices) {
        Map<String, String> headers = new TreeMap<>(visit.headers());
        dice.pick(choices).forEach((name, value) -> headers.put(name, value.replace(HOST, visit.host())));
        return new ClientRequest(visit.method(), visit.tls(), visit.host(), visit.port(), visit.path(), headers);
    }

    private ClientRequest withOddBytes(ClientRequest visit) {
        String bytes = dice.pick(ODD_BYTES);
        String path = visit.path();
        return switch (dice.between(1, 5)) {
            case 1, 2 -> Rule.at(visit, path + (path.contains("?") ? "&q=" : "?q=") + bytes);
            case 3 -> Rule.at(visit, path + (path.endsWith("/") ? "" : "/") + bytes);
            case 4 -> visit.with("X-Note", bytes);
            default -> visit.with(dice.pick(ODD_NAMES), "word");
        };
    }

    private ClientRequest astray(ClientRequest example, List<String> hosts) {
        String host = dice.pick(hosts);
        ClientRequest visit = ClientRequest.of((dice.chance(70) ? "https://" : "http://") + host + dice.pick(PATHS));
        return switch (dice.between(1, 10)) {
            case 1 -> visit.by("POST");
            case 2 -> visit.with("X-Team", "blue");
            case 3 -> visit.with("Host", host.toUpperCase(Locale.ROOT));
            case 4 -> visit.with("Host", host + ":" + visit.port());
            case 5 -> Routers.plain(example);
            case 6 -> visit.loggedIn();
            default -> visit;
        };
    }
}
