package org.bolabaden.outrider.features.fleet.docker.faults;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.docker.ComposePortsLine;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Says how Traefik reaches an auth server whose address has a name that only Docker's networks know. The remedy is a
 * published port, because a container's own address may later belong to another container, which would let everyone in.
 * It is published at the node's address, so that the same label works on every node. Pure.
 */
public record AuthServerRemedy(List<Container> running, TraefikConfig traefik, Optional<String> nodeAddress) {
    private static final String DOCKERS_HOST = "host.docker.internal";
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern ADDRESS = Pattern.compile(
            "(?<scheme>https?)://(?<user>[^/@]*@)?(?<server>(?<host>[\\w.-]{1,100})(?::(?<port>[0-9]{1,5}))?)(?<rest>[/?].*)?");
    // Any other path, and a query, may hold a secret.
    private static final Pattern PLAIN_PATH = Pattern.compile("(?:[/._-][a-z]{0,15}[0-9]?){0,12}");

    /** Returns the remedy for a host whose clients get 500; empty if no such auth server lies on its request path. */
    public Optional<String> remedyFor(String host) {
        RouterChainResolver chains = new RouterChainResolver(traefik);
        return traefik.http().routers().values().stream()
                .filter(router -> router.rule()
                        .filter(rule -> rule.hosts().contains(host))
                        .isPresent())
                .flatMap(router ->
                        chains
                                .chainsOf(
                                        router,
                                        router.entryPoints().stream()
                                                .findFirst()
                                                .orElse(""))
                                .stream())
                .flatMap(chain -> chain.middlewares().stream())
                .filter(middleware -> middleware.type().equals("forwardauth"))
                .flatMap(auth -> remedy(auth).stream())
                .findFirst();
    }

    private Optional<String> remedy(Middleware auth) {
        Matcher address = ADDRESS.matcher(auth.settings().at("address").text());
        if (!address.matches()) {
            return Optional.empty();
        }
        String name = address.group("host");
        int port = Optional.ofNullable(address.group("port"))
                .map(Integer::parseInt)
                .orElse(address.group("scheme").equals("https") ? 443 : 80);
        Optional<Container> server = running.stream()
                .filter(one -> one.name().equalsIgnoreCase(name) || one.place().equalsIgnoreCase(name))
                .findFirst();
        if (server.isEmpty() && !name.equals(DOCKERS_HOST) && (name.contains(".") || name.equals("localhost"))) {
            return Optional.empty();
        }
        if (isTraefikInDockersNetwork()) {
            return server.map(one -> "Put Traefik and " + name
                    + " on one Docker network, so that it can resolve that name. Check that the auth"
                    + " server listens at port "
                    + port + ".");
        }
        String unknown = " Traefik is in the host's network, where Docker does not resolve the name " + name + ".";
        if (name.equals(DOCKERS_HOST) || server.filter(Container::onHost).isPresent()) {
            return Optional.of(
                    change(auth, address, atNode(port)) + " The auth server must listen at that address." + unknown);
        }
        Optional<String> published = server.flatMap(one -> published(one, port));
        if (published.isPresent()) {
            return Optional.of(change(auth, address, published.get()) + unknown);
        }
        String at = server.isPresent() ? atNode(freePort(port)) : "PRIVATE_ADDRESS:" + freePort(port);
        return Optional.of("Write " + ComposePortsLine.line(at, port) + " into the Compose file of " + name
                + (server.isPresent() ? ". " : ", with the address of its node. ") + change(auth, address, at)
                + unknown);
    }

    private boolean isTraefikInDockersNetwork() {
        List<Container> proxies =
                running.stream().filter(one -> one.traefik().isPresent()).toList();
        return !proxies.isEmpty() && proxies.stream().noneMatch(Container::onHost);
    }

    private String atNode(int port) {
        return new Endpoint(nodeAddress.orElse(LOOPBACK), port).toString();
    }

    private Optional<String> published(Container server, int inside) {
        return server.ports().stream()
                .filter(port -> port.inside() == inside && port.published() > 0 && !port.udp())
                .filter(port -> port.address().isEmpty()
                        || nodeAddress.map(port.address()::equals).orElse(true))
                .map(port -> port.address().isEmpty()
                        ? atNode(port.published())
                        : new Endpoint(port.address(), port.published()).toString())
                .findFirst();
    }

    /** Another container at the port would answer in the auth server's place. */
    private int freePort(int inside) {
        Set<Integer> taken = running.stream()
                .flatMap(one -> one.ports().stream())
                .map(Container.Port::published)
                .collect(Collectors.toSet());
        int port = ComposePortsLine.hostPortFor(inside);
        while (taken.contains(port)) {
            port++;
        }
        return port;
    }

    private static String change(Middleware auth, Matcher address, String server) {
        String rest = Objects.requireNonNullElse(address.group("rest"), "");
        boolean whole = auth.provider().equals(LabelConfigParser.PROVIDER)
                && address.group("user") == null
                && PLAIN_PATH.matcher(rest).matches();
        String edit = whole
                ? "Set the label 'traefik.http.middlewares." + auth.name().replaceFirst("@[^@]*$", "")
                        + ".forwardauth.address=" + address.group("scheme") + "://" + server + rest + "'"
                : "In the address of " + auth.name() + ", replace " + address.group("server") + " by " + server;
        return edit + ", and run 'docker compose up -d'."
                + (address.group("scheme").equals("https")
                        ? " The auth server's certificate must be valid for the new address."
                        : "");
    }
}
