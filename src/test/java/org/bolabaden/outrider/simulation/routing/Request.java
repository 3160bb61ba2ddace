package org.bolabaden.outrider.simulation.routing;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * A request for {@link Image#HOST}, as one node gets it. Immutable.
 *
 * @param source the address that this node's Traefik takes for the client's
 * @param login true if the client knows the password
 * @param certificate true if the connection's client has a certificate
 * @param headers by their names in lower case
 * @param trail the nodes that it has entered, this one last
 */
record Request(
        String path,
        String source,
        boolean login,
        boolean certificate,
        Map<String, String> headers,
        List<NodeName> trail) {

    /** Returns the request of a client whom all access control refuses. */
    static Request ofStranger(String path) {
        return new Request(path, "203.0.113.9", false, false, Map.of(), List.of());
    }

    /** Returns the request of a client whom all access control lets in. */
    static Request ofStaff(String path) {
        return new Request(path, "198.51.100.7", true, true, Map.of(), List.of());
    }

    Request entering(NodeName node) {
        List<NodeName> longer = Stream.concat(trail.stream(), Stream.of(node)).toList();
        return new Request(path, source, login, certificate, headers, longer);
    }

    /**
     * Returns the request as a proxy sends it on, over a connection of its own that seems to come from that address.
     */
    Request sentFrom(String address) {
        return new Request(path, address, login, false, headers, trail);
    }

    /** Sets a header. An empty value removes it, as in Traefik. */
    Request with(String header, String value) {
        Map<String, String> next = new HashMap<>(headers);
        next.put(header.toLowerCase(Locale.ROOT), value);
        next.values().remove("");
        return new Request(path, source, login, certificate, next, trail);
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    boolean isFrom(List<String> ranges) {
        return AddressRange.areWith(InetAddress.ofLiteral(source), ranges);
    }

    boolean matches(Rule rule) {
        return switch (rule) {
            case Rule.All all -> all.parts().stream().allMatch(this::matches);
            case Rule.Any any -> any.parts().stream().anyMatch(this::matches);
            case Rule.Not not -> !matches(not.part());
            case Rule.Matcher matcher -> matchesOne(matcher);
        };
    }

    private boolean matchesOne(Rule.Matcher matcher) {
        String last = matcher.arguments().getLast();
        return switch (matcher.name()) {
            case "clientip" -> isFrom(matcher.arguments());
            case "header" -> header(matcher.argument()).equals(Optional.of(last));
            case "headerregexp" ->
                header(matcher.argument())
                        .filter(value -> Pattern.compile(last).matcher(value).find())
                        .isPresent();
            default ->
                switch (matcher.match(Image.HOST, path)) {
                    case YES -> true;
                    case NO -> false;
                    case PERHAPS -> throw new IllegalStateException("the simulation does not know " + matcher.text());
                };
        };
    }
}
