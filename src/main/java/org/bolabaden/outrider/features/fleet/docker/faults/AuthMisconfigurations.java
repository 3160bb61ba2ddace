package org.bolabaden.outrider.features.fleet.docker.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelDeclaredRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.NameListFormatter;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Finds the auth middlewares that Traefik accepts although they protect nothing, or let no user in. Each may be meant,
 * so it is only a note. Pure.
 */
final class AuthMisconfigurations {
    private static final Set<String> AUTH_TYPES = Set.of("basicauth", "digestauth", "forwardauth");
    private static final String ROUTERS = "traefik.http.routers.";
    private static final int MAX = 500;
    // The forms that Traefik can compare a password with: MD5, bcrypt and SHA-1.
    private static final Pattern USER = Pattern.compile(
            "[^:]*:(?:\\$(?:apr)?1\\$[^$]*\\$[./A-Za-z0-9]{22}|\\$2[abxy]\\$[0-9]{2}\\$[./A-Za-z0-9]{53}|\\{SHA\\}[+/A-Za-z0-9]{27}=)");

    private final TraefikConfig traefik;
    private final List<Labelled> containers;

    /** A container, and what its labels define. */
    private record Labelled(Container container, TraefikConfig.Routing http) {
        List<Router> withRule() {
            return http.routers().values().stream()
                    .filter(router -> !router.ruleText().isEmpty())
                    .toList();
        }

        String hosts() {
            List<String> hosts = withRule().stream()
                    .flatMap(router -> router.rule().map(Rule::hosts).orElse(Set.of()).stream())
                    .distinct()
                    .sorted()
                    .toList();
            return hosts.isEmpty() ? container.place() : NameListFormatter.of(hosts);
        }
    }

    AuthMisconfigurations(List<Container> running, TraefikConfig traefik) {
        this.traefik = traefik;
        this.containers = running.stream()
                .filter(container -> LabelDeclaredRouter.of(container).findAny().isPresent()
                        || container.hasLabelBelow("traefik.http.middlewares."))
                .map(container -> new Labelled(
                        container, LabelConfigParser.read(container.labels()).http()))
                .toList();
    }

    List<Cause> all() {
        return Stream.of(
                        unused(),
                        containers.stream().flatMap(this::onAnotherRouter),
                        sharedServices(),
                        containers.stream().flatMap(this::brokenHashes))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private Stream<Middleware> authMiddlewares(List<String> names) {
        return RouterChainResolver.flatten(Protocol.HTTP, traefik.http().middlewares(), names).stream()
                .filter(middleware -> AUTH_TYPES.contains(middleware.type()));
    }

    private boolean isOpen(Router router) {
        return RouterChainResolver.flatten(Protocol.HTTP, traefik.http().middlewares(), router.middlewares()).stream()
                .noneMatch(middleware -> middleware.controlsAccess() || middleware.redirects());
    }

    /**
     * Only {@code usedBy} shows the use by Outrider's own routers. Outrider's own middlewares have a colon in their
     * names.
     */
    private Stream<Cause> unused() {
        TraefikConfig.Routing http = traefik.http();
        Set<String> used = Stream.of(
                        http.routers().values().stream().map(Router::middlewares),
                        containers.stream()
                                .flatMap(one -> one.http().routers().values().stream())
                                .map(Router::middlewares),
                        http.services().values().stream().map(TraefikService::middlewares),
                        traefik.entryPoints().values().stream().map(EntryPoint::middlewares),
                        http.middlewares().values().stream()
                                .filter(one -> one.definition().at("usedBy").exists())
                                .map(one -> List.of(one.name())))
                .flatMap(Function.identity())
                .flatMap(this::authMiddlewares)
                .map(Middleware::name)
                .collect(Collectors.toSet());
        return http.middlewares().values().stream()
                .filter(one -> AUTH_TYPES.contains(one.type())
                        && !used.contains(one.name())
                        && !one.name().contains(":"))
                .map(this::unused);
    }

    /**
     * An auth server's own labels often define the middleware for the other containers, and its sign-in page must stay
     * open.
     */
    private Cause unused(Middleware auth) {
        Optional<Labelled> owner = containers.stream()
                .filter(one -> one.http().middlewares().containsKey(auth.name()))
                .findFirst();
        String attach = owner.flatMap(one -> one.withRule().stream()
                        .filter(this::isOpen)
                        .findFirst()
                        .map(router ->
                                "If it is meant for " + one.hosts() + ", set " + label(router, List.of(auth.name()))))
                .orElse("Add " + auth.name() + " to the middlewares of each router that it is meant for");
        return note(
                "unused " + auth.name(),
                "no router uses the auth middleware " + auth.name(),
                owner.map(one -> "the labels of " + one.container().place() + " define it, but a")
                                .orElse("a") + " middleware protects only the routers that name it",
                attach + ". If it is not needed, remove it.");
    }

    private Stream<Cause> onAnotherRouter(Labelled one) {
        return one.http().routers().values().stream()
                .filter(stray -> stray.ruleText().isEmpty()
                        && authMiddlewares(stray.middlewares()).findAny().isPresent())
                .flatMap(stray -> one.withRule().stream()
                        .filter(this::isOpen)
                        .limit(1)
                        .map(meant -> note(
                                "router " + stray.name(),
                                "the auth middleware of " + one.hosts() + " is on another router",
                                "the labels of " + one.container().place() + " give the auth middleware to the router "
                                        + plain(stray.name()) + ", and the rule to " + plain(meant.name()),
                                "Remove the label " + ROUTERS + plain(stray.name()) + ".middlewares, and set "
                                        + label(meant, stray.middlewares()) + ".")));
    }

    /** Traefik makes one pool of all containers that define a service of the same name. */
    private Stream<Cause> sharedServices() {
        Map<String, List<Labelled>> byService = new TreeMap<>();
        containers.forEach(one -> one.http().services().keySet().stream()
                .filter(traefik.http().services()::containsKey)
                .forEach(service -> byService
                        .computeIfAbsent(service, _ -> new ArrayList<>())
                        .add(one)));
        return byService.entrySet().stream().flatMap(pool -> shared(plain(pool.getKey()), pool.getValue()));
    }

    private Stream<Cause> shared(String service, List<Labelled> pool) {
        Optional<Labelled> open = pool.stream()
                .filter(one -> !hasAuth(one) && one.withRule().stream().anyMatch(this::isOpen))
                .findFirst();
        return open.stream()
                .flatMap(other -> pool.stream()
                        .filter(this::hasAuth)
                        .map(withAuth -> note(
                                "service " + service + " "
                                        + withAuth.container().place(),
                                "clients of " + other.hosts() + " reach "
                                        + withAuth.container().place() + " without its auth middleware",
                                "the labels of " + other.container().place() + " and "
                                        + withAuth.container().place() + " both define the service " + service
                                        + ", so Traefik spreads the requests over both",
                                "In the labels of " + withAuth.container().place() + ", rename the service " + service
                                        + " to " + LabelDeclaredRouter.routerName(withAuth.container()) + "-own.")));
    }

    private boolean hasAuth(Labelled one) {
        return one.withRule().stream()
                .anyMatch(router ->
                        authMiddlewares(router.middlewares()).findAny().isPresent());
    }

    private Stream<Cause> brokenHashes(Labelled one) {
        return one.http().middlewares().values().stream()
                .filter(auth -> auth.type().equals("basicauth")
                        && traefik.http().middlewares().containsKey(auth.name()))
                .filter(auth -> auth.settings().at("users").texts().stream()
                        .anyMatch(user -> !USER.matcher(user.strip()).matches()))
                .map(auth -> note(
                        "hash " + auth.name(),
                        "a user can never log in through the auth middleware " + auth.name(),
                        "the labels of " + one.container().place()
                                + " list a user without a complete bcrypt, MD5 or SHA-1 hash",
                        "Generate the entry with 'htpasswd -nB USER'. Double each $ in a Compose file, and"
                                + " nowhere else."));
    }

    private static String label(Router router, List<String> more) {
        return Stream.concat(router.middlewares().stream(), more.stream())
                .distinct()
                .map(AuthMisconfigurations::plain)
                .collect(
                        Collectors.joining(",", "the label '" + ROUTERS + plain(router.name()) + ".middlewares=", "'"));
    }

    private static String plain(String name) {
        return name.replaceFirst("@" + LabelConfigParser.PROVIDER + "$", "");
    }

    private Cause note(String subject, String title, String why, String remedy) {
        return Cause.of(
                        CauseKind.LOGIN,
                        PrintableText.line(subject, MAX),
                        PrintableText.line(title, MAX),
                        PrintableText.line(why, MAX),
                        PrintableText.line(remedy, MAX))
                .as(Condition.WELL);
    }
}
