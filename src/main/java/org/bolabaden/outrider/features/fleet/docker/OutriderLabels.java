package org.bolabaden.outrider.features.fleet.docker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HealthCheckLabels;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.features.fleet.docker.Container.Port;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Reads Outrider's own container labels. A wrong label affects only its container. Pure.
 *
 * <ul>
 *   <li>{@code outrider.tcp=6379}: clients reach its port 6379 at that port of every node; {@code 16379:6379} at
 *       another one
 *   <li>{@code outrider.tcp.public=2222:22}: the same, at the nodes' public addresses too
 *   <li>{@code outrider.http=shop.example.org}, or with its port behind a colon
 *   <li>{@code outrider.public=true}: public nodes serve its sites, although its node is private
 *   <li>{@code outrider.copies=one-at-a-time}: a word of {@link CopyPolicy}, for all that the container serves
 *   <li>{@code outrider.check=/health}, or {@code off}: see {@link HealthCheckLabels}
 *   <li>{@code outrider.enable=false}: no other node serves anything of it
 * </ul>
 *
 * <p>Any other label with that prefix may be meant to keep clients out, so no other node serves its container either.
 */
public final class OutriderLabels {
    private static final String TCP = "outrider.tcp";
    private static final String PUBLIC_TCP = "outrider.tcp.public";
    private static final String PUBLIC = "outrider.public";
    private static final String HTTP = "outrider.http";
    private static final String COPIES = "outrider.copies";
    private static final String CHECK = "outrider.check";
    private static final String ENABLE = "outrider.enable";
    private static final String PROJECT = "com.docker.compose.project";
    private static final Pattern PUBLISHING_LABEL = Pattern.compile("(?!outrider\\.)([^.]+)\\.(tcp|tcp\\.public|http)");
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9.-]+)(?::([0-9]{1,5}))?");

    private final List<PublishedPortService> services = new ArrayList<>();
    private final List<LocalPublishedServices.NotReached> notReached = new ArrayList<>();
    private final Map<String, CopyPolicy> routers = new HashMap<>();

    private OutriderLabels() {}

    public static LocalPublishedServices read(List<Container> containers) {
        return read(containers, new KeyedMemoizer<>());
    }

    /** Reads the labels, and parses those for Traefik only of the containers that have changed since the last call. */
    static LocalPublishedServices read(List<Container> containers, KeyedMemoizer<String, Set<String>> keys) {
        keys.begin(List.of());
        OutriderLabels labels = new OutriderLabels();

        for (Container container : containers) {
            boolean shared =
                    !container.label(ENABLE).orElse("true").equalsIgnoreCase("false") && labels.understands(container);
            CopyPolicy copyPolicy = shared ? copies(container) : CopyPolicy.THIS_NODE_ONLY;
            keys.of(container.place(), container, () -> CopySettingScope.of(container, copyPolicy))
                    .forEach(key -> labels.routers.merge(key, copyPolicy, CopyPolicy::stricter));
            if (!copyPolicy.staysAtHome() && !container.isOneOff()) {
                container.label(TCP).ifPresent(value -> labels.tcp(container, TCP, value));
                container.label(PUBLIC_TCP).ifPresent(value -> labels.tcp(container, PUBLIC_TCP, value));
                container.label(HTTP).ifPresent(value -> labels.http(container, value));
                container.labels().forEach((label, value) -> labels.nameIfMisspelt(container, label, value));
            }
        }

        return new LocalPublishedServices(labels.services, labels.notReached, labels.routers, containers);
    }

    /**
     * Reads the labels {@code outrider.check}. Of several containers with one router, the first that has the label
     * counts.
     */
    static HealthCheckLabels checks(Stream<Container> containers) {
        Map<String, String> byRouter = new HashMap<>();
        containers.forEach(container -> container
                .label(CHECK)
                .filter(HealthCheckLabels::isValid)
                .ifPresent(value -> routerRequests(container)
                        .forEach(request -> byRouter.putIfAbsent(request.split(" ", 2)[0], value))));
        return new HealthCheckLabels(byRouter);
    }

    public static boolean isPublic(Container container) {
        return container.label(PUBLIC).filter("true"::equalsIgnoreCase).isPresent();
    }

    public static CopyPolicy copies(Container container) {
        return container.label(COPIES).flatMap(CopyPolicy::of).orElse(CopyPolicy.ONE_PROJECT);
    }

    /** Lists each label that is not understood, and returns true if there is none. */
    private boolean understands(Container container) {
        List<String> unknown = container.labels().entrySet().stream()
                .filter(label -> !isUnderstood(label.getKey().toLowerCase(Locale.ROOT), label.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        // The value may be a password, so it is reported only where the label asks for a name or a port in vain.
        unknown.forEach(label -> notReached.add(new LocalPublishedServices.NotReached(
                container.name(),
                isMeantToPublish(label) ? label + "=" + container.labels().get(label) : label,
                "Outrider does not understand this label, so no other node serves the container;"
                        + " expected outrider.tcp, outrider.tcp.public, outrider.http, outrider.check with"
                        + " a path or off, outrider.public or outrider.enable with true or false, or"
                        + " outrider.copies with pool, one-at-a-time, single or this-node-only")));
        return unknown.isEmpty();
    }

    private static boolean isMeantToPublish(String label) {
        return SpellingSuggester.of(label.substring(label.indexOf('.') + 1), List.of("tcp", "tcp.public", "http"))
                .isPresent();
    }

    /**
     * A misspelt prefix would end a service without a word. The label may be another program's, so the container stays
     * shared.
     */
    private void nameIfMisspelt(Container container, String label, String value) {
        Matcher parts = PUBLISHING_LABEL.matcher(label.toLowerCase(Locale.ROOT));
        if (parts.matches()
                && SpellingSuggester.of(parts.group(1), List.of("outrider")).isPresent()) {
            refuse(container, label, value, "this label has no effect; expected outrider." + parts.group(2));
        }
    }

    private static boolean isUnderstood(String label, String value) {
        return !label.startsWith("outrider.")
                || label.equals(TCP)
                || label.equals(PUBLIC_TCP)
                || label.equals(HTTP)
                || (label.equals(PUBLIC) && value.matches("(?i)true|false"))
                || (label.equals(CHECK) && HealthCheckLabels.isValid(value))
                || (label.equals(COPIES) && CopyPolicy.of(value).isPresent())
                || (label.equals(ENABLE) && value.equalsIgnoreCase("true"));
    }

    /**
     * Returns what a container's labels ask for, also while it is stopped and so has no ports: a {@link #request} for
     * each host of its routers in Traefik, and a {@link PublishedPortService#key} for each of Outrider's own labels.
     */
    static Stream<String> requests(Container container) {
        boolean disabled = container.label("traefik.enable").orElse("").equalsIgnoreCase("false");
        Stream<PublishedPortService> sites = container.label(HTTP).stream()
                .map(value -> HOST.matcher(value.strip()))
                .filter(Matcher::matches)
                .map(host -> site(host.group(1), 0));
        Stream<PublishedPortService> ports = Stream.of(TCP, PUBLIC_TCP)
                .flatMap(label -> portsOf(container, label).map(one -> atPort(container, label, one, 0)));
        boolean withheld = container.label(ENABLE).orElse("").equalsIgnoreCase("false")
                || copies(container).staysAtHome();
        return Stream.concat(
                disabled ? Stream.empty() : routerRequests(container),
                withheld ? Stream.empty() : Stream.concat(sites, ports).map(PublishedPortService::key));
    }

    private static Stream<String> routerRequests(Container container) {
        TraefikConfig labelled = LabelConfigParser.read(container.labels());
        Collection<Router> http = labelled.http().routers().values();
        Stream<String> named = Stream.concat(http.stream(), labelled.tcp().routers().values().stream())
                .flatMap(router -> (router.ruleText().isEmpty()
                                ? Stream.of("")
                                : Stream.concat(hostsOf(router), apexesOf(router)))
                        .map(host -> request(router.shortName(), host)));
        return http.isEmpty() ? Stream.concat(named, Stream.of(request(defaultRouter(container), ""))) : named;
    }

    static Stream<String> hostsOf(Router router) {
        Rule rule = Rule.readOrGuess(router.ruleText());
        return Stream.concat(
                rule.hosts().stream(), HostPatterns.in(rule).stream().map(ClaimedHost::text));
    }

    private static Stream<String> apexesOf(Router router) {
        Rule rule = Rule.readOrGuess(router.ruleText());
        return HostPatterns.apexes(rule, HostPatterns.in(rule));
    }

    /** Returns the text for a router's request for a host. The host is empty where Traefik's default rule gives it. */
    static String request(String router, String host) {
        return (router + " " + host).toLowerCase(Locale.ROOT);
    }

    private static PublishedPortService site(String host, int published) {
        return new PublishedPortService(
                RegistrySection.HTTP, host.toLowerCase(Locale.ROOT), 0, published, Optional.empty());
    }

    /** A port that both labels name is one service, which keeps the name that {@code outrider.tcp} gives it. */
    private static Stream<TcpLabelPortMapping> portsOf(Container container, String label) {
        return TcpLabelPortMapping.of(container, label).stream()
                .filter(port -> label.equals(TCP)
                        || !TcpLabelPortMapping.of(container, TCP).contains(port));
    }

    /** Returns the fault of each private TCP port that Docker publishes to strangers, by its service's key. */
    static Map<String, LocalPublishedServices.NotReached> openToStrangers(Container container) {
        Map<String, LocalPublishedServices.NotReached> faults = new TreeMap<>();
        for (TcpLabelPortMapping port : TcpLabelPortMapping.of(container, TCP)) {
            PublishedPortService service = atPort(container, TCP, port, 0);
            container.ports().stream()
                    .filter(own -> own.inside() == port.inside() && own.takesStrangers() && !service.publicPort())
                    .forEach(own -> faults.put(
                            service.key(),
                            new LocalPublishedServices.NotReached(
                                    container.name(),
                                    TCP + "=" + container.label(TCP).orElseThrow(),
                                    "Docker opens port " + own.published() + " to the internet, at "
                                            + (own.address().isEmpty() ? "all addresses" : own.address())
                                            + "; expected a port published at the node's private address",
                                    OptionalInt.of(port.inside()))));
        }
        return faults;
    }

    private static PublishedPortService atPort(
            Container container, String label, TcpLabelPortMapping port, int published) {
        boolean numbered = container.label(label).orElse("").contains(",")
                || (label.equals(PUBLIC_TCP) && container.label(TCP).isPresent());
        return new PublishedPortService(
                        RegistrySection.TCP,
                        PublishedPortService.asName(
                                numbered ? container.name() + "-" + port.inside() : container.name()),
                        port.clients(),
                        published,
                        Optional.empty(),
                        Optional.of(container.label(PROJECT).orElse("")),
                        Instant.EPOCH)
                .withPublicPort(TcpLabelPortMapping.of(container, PUBLIC_TCP).contains(port));
    }

    /** The name that Traefik gives the router of a container without labels for one. */
    public static String defaultRouter(Container container) {
        String name = container.name()
                + container.label(PROJECT).map(project -> "_" + project).orElse("");
        return name.replaceAll("[^\\p{L}\\p{N}]+", " ").strip().replace(' ', '-') + "@" + LabelConfigParser.PROVIDER;
    }

    private void tcp(Container container, String label, String value) {
        for (String one : value.split(",", -1)) {
            if (TcpLabelPortMapping.parse(one).isEmpty()) {
                refuse(
                        container,
                        label,
                        value,
                        "expected a port such as 6379, or 16379:6379 to serve it at a different port on the nodes");
            }
        }
        for (TcpLabelPortMapping port : portsOf(container, label).toList()) {
            int inside = port.inside();
            int clients = port.clients();
            Optional<Port> published = published(container, inside);
            if (published.isEmpty()) {
                refusePort(container, label, value, inside, unpublished(inside));
            } else if (published.get().published() == clients) {
                refusePort(
                        container,
                        label,
                        value,
                        inside,
                        "HAProxy listens at port " + clients
                                + " of each node, but Docker already publishes the container on that port; expected"
                                + " another published port");
            } else {
                publish(
                        container,
                        label,
                        value,
                        atPort(container, label, port, published.get().published()));
            }
        }
    }

    private void http(Container container, String value) {
        Matcher host = HOST.matcher(value.strip());
        if (!host.matches() || !PublishedPortService.isHost(host.group(1))) {
            refuse(container, HTTP, value, "expected a host name such as shop.example.org, or shop.example.org:3000");
            return;
        }
        Optional<Integer> inside = Optional.ofNullable(host.group(2))
                .map(Integer::valueOf)
                .or(() -> container.ports().stream()
                        .filter(port -> port.published() > 0 && !port.udp())
                        .map(Port::inside)
                        .min(Integer::compareTo));
        Optional<Port> published = inside.flatMap(port -> published(container, port));
        if (published.isEmpty()) {
            refusePort(container, HTTP, value, inside.orElse(0), unpublished(inside.orElse(0)));
            return;
        }
        publish(container, HTTP, value, site(host.group(1), published.get().published()));
    }

    /**
     * Publishes the service, unless a registry would refuse its name or port. That fault affects only this container.
     */
    private void publish(Container container, String label, String value, PublishedPortService service) {
        if (PublishedPortService.canBe(service)) {
            services.add(service.with(copies(container)));
        } else {
            refuse(
                    container,
                    label,
                    value,
                    "Outrider cannot create a service from this label; expected a name of at most 200 characters"
                            + " that begins with a"
                            + " letter or a digit, and a port from 1 to 65535");
        }
    }

    private static Optional<Port> published(Container container, int inside) {
        return container.onHost()
                ? Optional.of(new Port(inside, inside, "", false))
                : container.ports().stream()
                        .filter(port -> port.inside() == inside && port.published() > 0)
                        .filter(port -> !port.udp() && !port.isForThisHostAlone())
                        .findFirst();
    }

    private static String unpublished(int port) {
        return (port == 0 ? "none of its ports is" : "its port " + port + " is not")
                + " published where other nodes can reach it; expected a port published at the node's private address";
    }

    /** Docker lists no ports of a container between two of its restarts, so they are not judged then. */
    private void refusePort(Container container, String label, String value, int inside, String reason) {
        if (container.health() != Container.Health.RESTARTING) {
            OptionalInt toPublish = PublishedPortService.isPort(inside) && !container.onHost()
                    ? OptionalInt.of(inside)
                    : OptionalInt.empty();
            notReached.add(
                    new LocalPublishedServices.NotReached(container.name(), label + "=" + value, reason, toPublish));
        }
    }

    private void refuse(Container container, String label, String value, String reason) {
        notReached.add(new LocalPublishedServices.NotReached(container.name(), label + "=" + value, reason));
    }
}
