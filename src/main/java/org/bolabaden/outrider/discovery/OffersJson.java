package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.AddressRange;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.EntryPoints;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.traefik.model.Protocol;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * {@link NodeOffers} as JSON, among what a node says of itself. Whoever says something that cannot be, says it of that route
 * alone: the others hold.
 */
public final class OffersJson {
    private static final int MOST = 10_000;
    private static final int LONGEST_RULE = 10_000;
    // Far from where the next lower one, or Traefik's own, would be another sign.
    private static final int HIGHEST_PRIORITY = Integer.MAX_VALUE / 2 + 1;
    private static final String PRINTABLE = "[\\x20-\\x7e]{1," + LONGEST_RULE + "}";

    private OffersJson() {}

    /** Writes them into that node; equal offers give equal text. */
    public static void write(NodeOffers offers, ObjectNode into) {
        into.put("edge", offers.edge().toString());
        offers.plainEdge().ifPresent(url -> into.put("plain_edge", url.toString()));
        ObjectNode names = into.putObject("entry_points");
        offers.entryPoints().secure().ifPresent(name -> names.put("secure", name));
        offers.entryPoints().plain().ifPresent(name -> names.put("plain", name));
        names.put("certified", offers.entryPoints().certified());
        names.put("redirects", offers.entryPoints().redirects());
        offers.readTimeout().ifPresent(time -> into.put("read_timeout_seconds", time.toSeconds()));
        var routes = into.putArray("routes");
        offers.routes().forEach(route -> write(route, routes.addObject()));
        offers.closed().forEach(into.putArray("closed")::add);
        var home = into.putArray("home");
        offers.home()
                .forEach(router -> home.addObject().put("host", router.host()).put("priority", router.priority()));
    }

    private static void write(OfferedRoute route, ObjectNode into) {
        into.put("host", route.host())
                .put("router", route.router())
                .put("service", route.service())
                .put("port", route.port())
                .put("rule", route.rule())
                .put("whole", route.whole())
                .put("path", route.path())
                .put("priority", route.priority())
                .put("secure", route.secure())
                .put("plain", route.plain())
                .put("login", route.login())
                .put("http2", route.http2())
                .put("sticky", route.sticky())
                .put("since", route.since().toString());
        route.allowed().forEach(into.putArray("allowed")::add);
        route.gone().ifPresent(gone -> into.put("gone", gone.toString()));
    }

    /** Reads them; empty: there are none. */
    public static Optional<NodeOffers> read(JsonNode from) {
        Optional<URI> edge = url(from.path("edge"));
        if (edge.isEmpty()) {
            return Optional.empty();
        }
        List<OfferedRoute> routes = new ArrayList<>();
        for (JsonNode one : from.path("routes")) {
            if (routes.size() < MOST) {
                route(one).ifPresent(routes::add);
            }
        }
        return Optional.of(new NodeOffers(
                edge.get(),
                url(from.path("plain_edge")),
                entryPoints(from.path("entry_points")),
                routes,
                texts(from.path("closed")).stream().filter(HostName::isValid).toList(),
                home(from.path("home")),
                Optional.of(Duration.ofSeconds(from.path("read_timeout_seconds").asInt()))
                        .filter(Duration::isPositive)));
    }

    private static List<NodeOffers.HomeRouter> home(JsonNode from) {
        List<NodeOffers.HomeRouter> home = new ArrayList<>();
        for (JsonNode one : from) {
            String host = one.path("host").asText();
            int priority = one.path("priority").asInt();
            if (home.size() < MOST && HostName.isValid(host) && canBe(priority)) {
                home.add(new NodeOffers.HomeRouter(host, priority));
            }
        }
        return home;
    }

    private static boolean canBe(int priority) {
        return Math.abs((long) priority) <= HIGHEST_PRIORITY;
    }

    private static EntryPoints entryPoints(JsonNode from) {
        return new EntryPoints(
                name(from.path("secure")),
                name(from.path("plain")),
                from.path("certified").asBoolean(),
                from.path("redirects").asBoolean());
    }

    private static Optional<String> name(JsonNode text) {
        return Optional.of(text.asText()).filter(name -> name.matches(PRINTABLE));
    }

    private static Optional<OfferedRoute> route(JsonNode from) {
        try {
            OfferedRoute route = new OfferedRoute(
                    from.path("router").asText(),
                    from.path("service").asText(),
                    from.path("port").asInt(),
                    from.path("rule").asText(),
                    from.path("host").asText(),
                    from.path("whole").asBoolean(),
                    from.path("path").asText("/"),
                    from.path("priority").asInt(),
                    from.path("secure").asBoolean(),
                    from.path("plain").asBoolean(),
                    from.path("login").asBoolean(),
                    texts(from.path("allowed")),
                    from.path("http2").asBoolean(),
                    from.path("sticky").asBoolean(),
                    Instant.parse(from.path("since").asText()),
                    from.has("gone")
                            ? Optional.of(Instant.parse(from.path("gone").asText()))
                            : Optional.empty());
            return Optional.of(route).filter(OffersJson::canBe);
        } catch (IllegalArgumentException | DateTimeException nonsense) {
            return Optional.empty();
        }
    }

    /** Whether it may stand in a proxy's configuration, and is for its host alone. */
    static boolean canBe(OfferedRoute route) {
        return route.rule().matches(PRINTABLE)
                && Rule.fault(route.rule(), Protocol.HTTP).isEmpty()
                && route.router().matches(PRINTABLE)
                && OfferRules.isFull(route.host())
                && Rule.asWritten(route.rule()).isRestrictedTo(route.host())
                && canBe(route.priority())
                && route.path().matches("/[\\x21-\\x7e]{0,1000}")
                && route.allowed().stream()
                        .allMatch(range -> AddressRange.parse(range).isPresent());
    }

    private static Optional<URI> url(JsonNode text) {
        try {
            return Optional.of(text.asText())
                    .filter(written ->
                            written.matches("https?://(\\[[0-9A-Fa-f:.]+\\]|[A-Za-z0-9_.-]+)(:[0-9]{1,5})?/?"))
                    .map(URI::create)
                    .filter(url -> Endpoint.of(url).port() > 0);
        } catch (IllegalArgumentException nowhere) {
            return Optional.empty();
        }
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(one -> texts.add(one.asText()));
        return texts;
    }
}
