package org.bolabaden.outrider.oracle;

import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * A router's rule, and a request that it takes.
 *
 * @param old whether it is in the syntax of Traefik 2
 */
record Rule(String text, boolean old, ClientRequest example) {
    static Rule ofHosts(Dice dice, List<String> hosts, boolean old) {
        String host = dice.pick(hosts);
        String other = dice.pick(hosts);
        ClientRequest example = ClientRequest.of("https://" + host + "/");
        if (host.equals(other) || dice.chance(50)) {
            return new Rule("Host(`" + host + "`)", old, example);
        }
        return new Rule((old ? "Host(`%s`, `%s`)" : "Host(`%s`) || Host(`%s`)").formatted(other, host), old, example);
    }

    /** One that takes every host of the set-up and names none. */
    static Rule ofPattern(String id, String host, boolean old) {
        String form = old ? "HostRegexp(`%s{rest:[a-z]+}.example.org`)" : "HostRegexp(`^%s[a-z]+\\.example\\.org$`)";
        return new Rule(form.formatted(id), old, ClientRequest.of("https://" + host + "/"));
    }

    /** A matcher that is not about the host. */
    static Rule condition(Dice dice, ClientRequest visit, boolean old) {
        String path = dice.pick("/api", "/admin", "/api/private");
        return switch (dice.between(1, 14)) {
            case 1, 2, 3, 4, 5 -> new Rule("PathPrefix(`" + path + "`)", old, at(visit, path + "/x"));
            case 6 -> new Rule("Path(`" + path + "`)", old, at(visit, path));
            case 7 ->
                new Rule(old ? "PathPrefix(`/api`, `/admin`)" : "PathRegexp(`^/(api|admin)`)", old, at(visit, path));
            case 8 -> new Rule("!PathPrefix(`" + path + "`)", old, visit);
            case 9 -> new Rule("Method(`POST`)", old, visit.by("POST"));
            case 10 -> new Rule((old ? "Headers" : "Header") + "(`X-Team`, `blue`)", old, visit.with("X-Team", "blue"));
            case 11 -> new Rule(old ? "Query(`view=raw`)" : "Query(`view`, `raw`)", old, at(visit, "/?view=raw"));
            case 12 -> new Rule("!ClientIP(`10.0.0.0/8`)", old, visit);
            default ->
                new Rule("ClientIP(`" + dice.pick("10.0.0.0/8", "10.99.0.48/28", "198.51.100.200") + "`)", old, visit);
        };
    }

    Rule narrowed(Dice dice) {
        Rule condition = condition(dice, example, old);
        String left = text.contains("||") ? "(" + text + ")" : text;
        String right = dice.chance(10)
                ? "(" + condition.text + " || " + condition(dice, example, old).text + ")"
                : condition.text;
        return new Rule(left + " && " + right, old, condition.example);
    }

    static ClientRequest at(ClientRequest visit, String path) {
        return new ClientRequest(visit.method(), visit.tls(), visit.host(), visit.port(), path, visit.headers());
    }
}
