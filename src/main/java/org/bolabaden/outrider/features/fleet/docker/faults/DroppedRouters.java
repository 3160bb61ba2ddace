package org.bolabaden.outrider.features.fleet.docker.faults;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelDeclaredRouter;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * Finds the routers that the labels of running containers ask for, and that Traefik's API does not list at all. A
 * container whose health check has no verdict yet is left out. Pure.
 */
public final class DroppedRouters {
    private final NodeName self;
    private final List<LabelDeclaredRouter> declared;
    private final TraefikConfig traefik;

    public DroppedRouters(NodeName self, List<Container> running, TraefikConfig traefik) {
        this.self = self;
        this.declared = running.stream()
                .filter(container -> !container.isOneOff())
                .flatMap(LabelDeclaredRouter::of)
                .toList();
        this.traefik = traefik;
    }

    /** Returns one fault for each host of each such router. */
    public List<SiteRequestPathFault> all() {
        Map<Boolean, List<LabelDeclaredRouter>> byPresence = byPresence();
        List<LabelDeclaredRouter> dropped = byPresence.getOrDefault(false, List.of());
        if (dropped.isEmpty()) {
            return List.of();
        }
        boolean needsEnable = byPresence.getOrDefault(true, List.of()).stream()
                .allMatch(one -> one.container().label("traefik.enable").isPresent());
        Set<String> served = routers()
                .filter(Router::enabled)
                .flatMap(router -> router.rule().map(Rule::hosts).orElse(Set.of()).stream())
                .collect(Collectors.toSet());
        return dropped.stream()
                .filter(one -> one.container().health() != Container.Health.STARTING)
                .flatMap(one -> faults(one, needsEnable, served))
                .distinct()
                .toList();
    }

    private Map<Boolean, List<LabelDeclaredRouter>> byPresence() {
        Map<String, List<Router>> byName =
                routers().collect(Collectors.groupingBy(router -> key(router.protocol(), router.shortName())));
        return declared.stream()
                .collect(Collectors.groupingBy(one ->
                        byName.getOrDefault(key(one.protocol(), one.name()), List.of()).stream()
                                .anyMatch(one::hasRuleOf)));
    }

    private static String key(Protocol protocol, String router) {
        return protocol.key() + " " + router.replaceFirst("@[^@]*$", "").toLowerCase(Locale.ROOT);
    }

    private Stream<Router> routers() {
        return Stream.of(traefik.http(), traefik.tcp())
                .flatMap(routing -> routing.routers().values().stream())
                .filter(router -> !router.isOwn());
    }

    /**
     * If another router serves the host, a label of Traefik 1 or one without a fault was probably left there on
     * purpose.
     */
    private Stream<SiteRequestPathFault> faults(LabelDeclaredRouter one, boolean needsEnable, Set<String> served) {
        List<LabelDeclaredRouter> namesakes = declared.stream()
                .filter(other -> other.prefix().equals(one.prefix()))
                .toList();
        Optional<DroppedRouterReason> reason = DroppedRouterReason.of(one, namesakes, needsEnable);
        boolean certain = reason.isPresent() && !one.isOfTraefik1();
        DroppedRouterReason shown = reason.orElseGet(() -> withoutReason(one));
        return one.hosts().stream()
                .filter(host -> certain || !served.contains(host))
                .map(host -> new SiteRequestPathFault(
                        host,
                        new RequestPathStepFault(
                                RequestPathStep.OWNER_ROUTER,
                                shown.kind(),
                                "a container that Traefik ignores",
                                "Traefik on " + self + " has not created the router, because " + shown.why(),
                                shown.remedy(),
                                !served.contains(host))));
    }

    private DroppedRouterReason withoutReason(LabelDeclaredRouter one) {
        if (routers().noneMatch(router -> router.provider().equals(LabelConfigParser.PROVIDER))) {
            return new DroppedRouterReason(
                    "no_provider",
                    "it is not reading any container labels",
                    "Read Traefik's log. Its Docker provider must be on, reach Docker's socket, and be new enough for Docker's API.");
        }
        return new DroppedRouterReason(
                "dropped",
                "a label has an invalid value, or Traefik cannot use the networks of "
                        + one.container().place() + ", or its constraints exclude the container",
                "Search Traefik's log for " + one.container().name()
                        + ". If another proxy serves the container, set the label outrider.enable=false.");
    }
}
