package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.discovery.TraefikContents.EntryPoint;
import org.bolabaden.outrider.discovery.TraefikContents.Middleware;
import org.bolabaden.outrider.discovery.TraefikContents.Router;
import org.bolabaden.outrider.discovery.TraefikContents.Target;
import org.bolabaden.outrider.traefik.TraefikLists;

/** Reads what a Traefik has from its API. */
final class ContentsReader {
    private static final Pattern SERVER = Pattern.compile("https?://(\\[[0-9a-fA-F:]+\\]|[0-9.]+)(:[0-9]{1,5})?/?");

    private ContentsReader() {}

    static TraefikContents read(TraefikLists.Lists lists) {
        Map<String, EntryPoint> entryPoints = new HashMap<>();
        for (JsonNode one : lists.entryPoints()) {
            entryPoints.put(
                    name(one),
                    new EntryPoint(
                            port(one.path("address").asText()),
                            one.path("http").has("tls"),
                            one.path("http").path("redirections").has("entryPoint")));
        }
        List<Router> routers = lists.routers().stream()
                .map(ContentsReader::router)
                .sorted(Comparator.comparing(Router::name))
                .toList();
        Set<String> used = routers.stream().map(Router::service).collect(Collectors.toSet());
        Map<String, Target> services = new HashMap<>();
        for (JsonNode one : lists.services()) {
            if (used.contains(name(one))) {
                services.put(name(one), target(one.path("loadBalancer")));
            }
        }
        Map<String, Middleware> middlewares = new HashMap<>();
        for (JsonNode one : lists.middlewares()) {
            middlewares.put(name(one), middleware(one));
        }
        return new TraefikContents(entryPoints, routers, services, middlewares);
    }

    private static Router router(JsonNode one) {
        String provider = one.path("provider").asText();
        return new Router(
                name(one),
                one.path("rule").asText(),
                one.path("ruleSyntax").asText().equals("v2"),
                Math.toIntExact(
                        Math.clamp(one.path("priority").asLong(), Integer.MIN_VALUE / 2, Integer.MAX_VALUE / 2)),
                texts(one.path("entryPoints")),
                one.has("tls") ? Optional.of(one.path("tls").path("options").asText("")) : Optional.empty(),
                qualified(one.path("service").asText(), provider),
                texts(one.path("middlewares")).stream()
                        .map(name -> qualified(name, provider))
                        .toList(),
                !one.path("status").asText().equals("disabled"));
    }

    private static Target target(JsonNode balancer) {
        String url = balancer.path("servers").path(0).path("url").asText();
        return new Target(
                Optional.of(url).filter(SERVER.asMatchPredicate()).map(URI::create),
                url.isEmpty() ? 0 : port(url.replaceFirst("^[a-z0-9]+://", "").replaceFirst("/.*", "")),
                url.startsWith("h2c:"),
                balancer.has("sticky"));
    }

    private static Middleware middleware(JsonNode one) {
        String provider = one.path("provider").asText();
        JsonNode list = one.has("ipAllowList") ? one.path("ipAllowList") : one.path("ipWhiteList");
        JsonNode strategy = list.path("ipStrategy");
        return new Middleware(
                one.path("type").asText().toLowerCase(Locale.ROOT),
                texts(one.path("chain").path("middlewares")).stream()
                        .map(name -> qualified(name, provider))
                        .toList(),
                Optional.of(texts(list.path("sourceRange")))
                        .filter(ranges -> !ranges.isEmpty())
                        .map(ranges -> new AddressList(
                                ranges, strategy.path("depth").asInt(), texts(strategy.path("excludedIPs")))));
    }

    private static String name(JsonNode one) {
        return one.path("name").asText();
    }

    private static String qualified(String name, String provider) {
        return name.indexOf('@') >= 0 ? name : name + "@" + provider;
    }

    /** Behind the last colon, without what says the protocol: {@code :443}, {@code :443/udp}, {@code 127.0.0.1:80}. */
    private static int port(String address) {
        String port = address.substring(address.lastIndexOf(':') + 1).replaceFirst("/.*", "");
        return port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(one -> texts.add(one.asText()));
        return texts;
    }
}
