package org.bolabaden.outrider.importing;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.docker.ComposeProject;
import org.bolabaden.outrider.docker.Container;
import org.bolabaden.outrider.docker.Container.Port;
import org.bolabaden.outrider.docker.Variables;
import org.bolabaden.outrider.importing.Finding.ByPort;
import org.bolabaden.outrider.importing.Finding.LeftOut;
import org.bolabaden.outrider.traefik.model.KeyTree;
import org.bolabaden.outrider.traefik.model.LabelAdapter;

/**
 * Finds what a services.yaml would say of a container: a host name by Traefik's labels, or else its published ports. What the other
 * nodes cannot reach, and what would lose its login on the way, stays out. Pure.
 *
 * @param node on which the containers run
 */
public record ContainerReader(String node) {
    private static final String DISCOVERY =
            "; 'discovery: {}' in watcher.yaml lets all nodes serve it by its labels as they are";
    private static final String ROUTERS = "traefik.http.routers.";
    private static final String SERVICES = "traefik.http.services.";
    private static final String MIDDLEWARES = "traefik.http.middlewares.";
    private static final Set<String> EDGES =
            Set.of("traefik", "haproxy", "nginx-proxy", "caddy-docker-proxy", "outrider");

    /** Thrown for what stays out; the message is the reason. */
    private static final class StaysOutException extends Exception {
        private static final long serialVersionUID = 1L;

        StaysOutException(String reason) {
            super(reason);
        }
    }

    /** What there is to say of it, at least one thing. */
    public List<Finding> read(Container container) {
        String from = container.name() + " (" + container.place() + ")";
        if (container.unclear().isPresent()) {
            return List.of(new LeftOut(from, container.unclear().get()));
        }
        if (EDGES.contains(container.program())) {
            return List.of(new LeftOut(from, "visitors come in through it"));
        }
        List<Finding> found = new ArrayList<>();
        Set<Integer> taken = new TreeSet<>();
        boolean enabled = !container.label("traefik.enable").orElse("true").equalsIgnoreCase("false");
        if (enabled) {
            routers(container).forEach((router, rule) -> found.add(web(from, container, router, rule, taken)));
        }
        container.ports().stream()
                .filter(port -> port.published() > 0 && !taken.contains(port.inside()))
                .forEach(port -> found.add(byPort(from, container, port)));
        if (found.isEmpty()) {
            boolean named = enabled && container.label("traefik.enable").isPresent();
            found.add(new LeftOut(
                    from,
                    named
                            ? "its labels have no rule, so that Traefik's defaultRule names it" + DISCOVERY
                            : "it publishes no port and has no host name"));
        }
        return found;
    }

    /** The rules by router; one that only sends visitors to another one's HTTPS is not among them. */
    private static Map<String, String> routers(Container container) {
        Map<String, String> rules = new TreeMap<>();
        container.labels().forEach((label, value) -> {
            String name = label.toLowerCase(Locale.ROOT);
            if (name.startsWith(ROUTERS) && name.endsWith(".rule")) {
                rules.put(label.substring(ROUTERS.length(), label.length() - ".rule".length()), value);
            }
        });
        List<String> redirects = rules.keySet().stream()
                .filter(router -> middlewares(container, router).stream()
                        .anyMatch(middleware -> type(container, middleware)
                                .filter(type -> type.startsWith("redirect"))
                                .isPresent()))
                .toList();
        if (redirects.size() < rules.size()) {
            redirects.forEach(rules::remove);
        }
        return rules;
    }

    private Finding web(String from, Container container, String router, String rule, Set<Integer> taken) {
        try {
            int port = port(container, router);
            // Whatever comes of the rule: nobody shall get round it by the port.
            taken.add(port);
            Optional<String> missing = Variables.missing(rule);
            if (missing.isPresent()) {
                throw new StaysOutException(ComposeProject.missing(missing.get()));
            }
            ServiceDraft draft = new ServiceDraft(from, "", reach(rule));
            KeyTree labels = LabelAdapter.tree(container.labels()).at("http");
            MiddlewareKeys keys = new MiddlewareKeys(
                    LabelAdapter.read(container.labels()).http().middlewares(), LabelAdapter.PROVIDER, draft);
            for (String middleware : keys.say(middlewares(container, router))) {
                if (middleware.matches("[A-Za-z0-9._-]+@file")) {
                    draft.list("middlewares", List.of(middleware));
                } else if (!keys.named(middleware).guards()) {
                    draft.lacks(middleware + "; define it in a file of Traefik's, and name it under middlewares");
                } else {
                    throw new StaysOutException("other nodes would get round its middleware " + middleware
                            + ", which its labels define: define it in a file of Traefik's" + DISCOVERY);
                }
            }
            TraefikFiles.https(labels.at("routers", router), draft);
            balancer(labels, router, draft);
            draft.backend(node + ":" + published(container, port));
            return draft;
        } catch (StaysOutException reason) {
            return new LeftOut(
                    from,
                    String.valueOf(reason.getMessage()),
                    middlewares(container, router).isEmpty() ? Set.of() : TraefikFiles.guardedHosts(rule));
        }
    }

    private static void balancer(KeyTree labels, String router, ServiceDraft draft) {
        KeyTree services = labels.at("services");
        KeyTree balancer = services.at(
                services.keys().size() == 1
                        ? services.keys().getFirst()
                        : labels.at("routers", router, "service").text(),
                "loadBalancer");
        if (balancer.at("sticky").exists()) {
            draft.keys.put("sticky", true);
        }
        if (balancer.at("server", "scheme").text().matches("https|h2c")) {
            draft.keys.put("protocol", balancer.at("server", "scheme").text());
        }
        balancer.beyond("server sticky passHostHeader").forEach(draft::lacks);
    }

    private static RuleHosts reach(String rule) throws StaysOutException {
        try {
            return RuleHosts.of(rule);
        } catch (IllegalArgumentException other) {
            throw new StaysOutException("of its rule: " + other.getMessage() + DISCOVERY);
        }
    }

    private static List<String> middlewares(Container container, String router) {
        return container.label(ROUTERS + router + ".middlewares").stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** What its labels say that a middleware is; empty: they do not define it. */
    private static Optional<String> type(Container container, String middleware) {
        String prefix = (MIDDLEWARES + middleware.replaceFirst("@docker$", "") + ".").toLowerCase(Locale.ROOT);
        return container.labels().keySet().stream()
                .map(label -> label.toLowerCase(Locale.ROOT))
                .filter(label -> label.startsWith(prefix))
                .map(label -> label.substring(prefix.length()).replaceFirst("\\..*", ""))
                .findFirst();
    }

    /** Where the application listens inside: as its label says, else at its lowest port, which Traefik takes then. */
    private static int port(Container container, String router) throws StaysOutException {
        String ending = ".loadbalancer.server.port";
        Optional<String> named = container.label(ROUTERS + router + ".service");
        Optional<String> written = named.flatMap(service -> container.label(SERVICES + service + ending))
                .or(() -> container.labels().entrySet().stream()
                        .filter(label -> label.getKey().regionMatches(true, 0, SERVICES, 0, SERVICES.length())
                                && label.getKey().toLowerCase(Locale.ROOT).endsWith(ending))
                        .map(Map.Entry::getValue)
                        .findFirst());
        if (written.isPresent() && !written.get().matches("[0-9]{1,5}")) {
            throw new StaysOutException("its label for the port is no number");
        }
        return written.map(Integer::parseInt)
                .or(() -> container.ports().stream()
                        .filter(port -> !port.udp())
                        .map(Port::inside)
                        .min(Integer::compareTo))
                .orElseThrow(() -> new StaysOutException(
                        "nothing says at which port it listens, nor is one published" + DISCOVERY));
    }

    private int published(Container container, int inside) throws StaysOutException {
        if (container.onHost()) {
            return inside;
        }
        List<Port> ports = container.ports().stream()
                .filter(port -> port.inside() == inside && port.published() > 0 && !port.udp())
                .toList();
        if (ports.isEmpty()) {
            throw new StaysOutException(
                    "its port " + inside + " is not published, so that other nodes cannot reach it" + DISCOVERY);
        }
        return ports.stream()
                .filter(port -> !port.isForThisHostAlone())
                .findFirst()
                .orElseThrow(() -> new StaysOutException("its port " + inside + " is published for this host alone,"
                        + " expected the node's private address" + DISCOVERY))
                .published();
    }

    private Finding byPort(String from, Container container, Port port) {
        String which = "its port " + port.published();
        if (port.udp()) {
            return new LeftOut(from, which + " is for UDP, which HAProxy does not pass on");
        }
        if (port.isForThisHostAlone()) {
            return new LeftOut(from, which + " is published for this host alone, expected the node's private address");
        }
        long others = container.ports().stream()
                .filter(other -> other.published() > 0 && !other.udp())
                .map(Port::inside)
                .distinct()
                .count();
        String name = container.name().replaceAll("[^A-Za-z0-9._-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
        return new ByPort(
                from, others > 1 ? name + "-" + port.inside() : name, port.published(), node + ":" + port.published());
    }
}
