package org.bolabaden.outrider.features.fleet.docker.faults;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelDeclaredRouter;
import org.bolabaden.outrider.features.fleet.docker.LabelSpellChecker;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Why Traefik has made no router of a label. Traefik tells that in its log at most, so these rules repeat those of its
 * Docker provider. No text quotes a label's value that may be a secret. Pure.
 *
 * @param why a clause that follows "Traefik makes no router, because"
 * @param remedy the remedy
 */
record DroppedRouterReason(String kind, String why, String remedy) {
    private static final String ENABLE = "traefik.enable";

    /**
     * Returns the reason; empty if the container and its labels show none.
     *
     * @param namesakes the routers of the same name that containers ask for, this one included
     * @param needsEnable false if Traefik is known to take containers without {@code traefik.enable}
     */
    static Optional<DroppedRouterReason> of(
            LabelDeclaredRouter declared, List<LabelDeclaredRouter> namesakes, boolean needsEnable) {
        Container container = declared.container();
        return ofHealth(container)
                .or(() -> ofTraefik1(declared))
                .or(() -> misspeltEnable(container))
                .or(() -> misspelt(declared))
                .or(() -> withoutPort(declared))
                .or(() -> withSeveralServices(declared))
                .or(() -> needsEnable ? notEnabled(container) : Optional.empty())
                .or(() -> definedTwice(declared, namesakes))
                .or(() -> unknownLabel(container));
    }

    private static Optional<DroppedRouterReason> ofHealth(Container container) {
        String name = container.place();
        return switch (container.health()) {
            case UNHEALTHY ->
                Optional.of(new DroppedRouterReason(
                        "unhealthy",
                        "Docker calls " + name + " unhealthy",
                        "Fix the application or its health check. 'docker inspect --format \"{{json .State.Health}}\" "
                                + name + "' shows what the check prints."));
            case RESTARTING ->
                Optional.of(new DroppedRouterReason(
                        "restarting",
                        name + " exits and is restarted again and again",
                        "Read the container's log: 'docker logs " + name + "'."));
            case READY, STARTING -> Optional.empty();
        };
    }

    private static Optional<DroppedRouterReason> ofTraefik1(LabelDeclaredRouter declared) {
        if (!declared.isOfTraefik1()) {
            return Optional.empty();
        }
        return Optional.of(new DroppedRouterReason(
                "old_label",
                "the label " + declared.label() + " of " + declared.container().place() + " is Traefik 1 syntax",
                set(declared.prefix() + "rule", declared.rule())
                        + " Translate its other labels too, above all those for authentication or paths."));
    }

    /**
     * Traefik reads every label that begins with {@code traefik.enable}, so a right one beside a misspelt one does not
     * help.
     */
    private static Optional<DroppedRouterReason> misspeltEnable(Container container) {
        return container.labels().keySet().stream()
                .filter(label -> label.startsWith(ENABLE) && !label.equals(ENABLE))
                .sorted()
                .findFirst()
                .map(label -> renamed(container, label, ENABLE));
    }

    private static DroppedRouterReason renamed(Container container, String label, String known) {
        return new DroppedRouterReason(
                "misspelt_label",
                "it does not know the label " + label + " on the container " + container.place(),
                "Rename the label '" + label + "' to '" + known + "'.");
    }

    private static Optional<DroppedRouterReason> misspelt(LabelDeclaredRouter declared) {
        return declared.container().labels().keySet().stream()
                .filter(label -> LabelSpellChecker.isDecoded(label) || label.equals(declared.label()))
                .sorted()
                .flatMap(label -> LabelSpellChecker.known(label)
                        .filter(known -> !known.equals(label))
                        .map(known -> renamed(declared.container(), label, known))
                        .stream())
                .findFirst();
    }

    private static Optional<DroppedRouterReason> unknownLabel(Container container) {
        return container.labels().keySet().stream()
                .filter(label -> LabelSpellChecker.isDecoded(label)
                        && LabelSpellChecker.known(label).isEmpty())
                .sorted()
                .findFirst()
                .map(label -> new DroppedRouterReason(
                        "unknown_label",
                        "it does not know the label " + label + " on the container " + container.place(),
                        "Remove the label '" + label + "', or look up the correct name in Traefik's documentation."));
    }

    private static TraefikConfigTree services(LabelDeclaredRouter declared) {
        return LabelConfigParser.tree(declared.container().labels())
                .at(declared.protocol().key(), "services");
    }

    /** Every container needs a port, even if its routers lead to another container's service. */
    private static Optional<DroppedRouterReason> withoutPort(LabelDeclaredRouter declared) {
        Container container = declared.container();
        TraefikConfigTree services = services(declared);
        List<String> names = services.keys().isEmpty() ? List.of(declared.name()) : services.keys();
        String port = container
                .label("traefik.port")
                .filter(old -> old.matches("[0-9]{1,5}"))
                .orElse("PORT");
        return names.stream()
                .filter(name -> container.ports().isEmpty() && lacksPort(services.at(name)))
                .findFirst()
                .map(name -> new DroppedRouterReason(
                        "no_port",
                        container.place() + " exposes no port, and no valid Traefik label sets one",
                        set(
                                "traefik." + declared.protocol().key() + ".services." + name
                                        + ".loadbalancer.server.port",
                                port)));
    }

    private static boolean lacksPort(TraefikConfigTree service) {
        TraefikConfigTree server = service.at("loadbalancer", "server");
        return service.beyond("loadbalancer").isEmpty()
                && !server.at("port").exists()
                && !server.at("url").exists();
    }

    private static Optional<DroppedRouterReason> withSeveralServices(LabelDeclaredRouter declared) {
        List<String> services = services(declared).keys();
        if (services.size() < 2
                || declared.container().label(declared.prefix() + "service").isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new DroppedRouterReason(
                "several_services",
                declared.container().place() + " has the services " + String.join(", ", services) + ", and its router "
                        + declared.name() + " does not say which to use",
                set(
                        declared.prefix() + "service",
                        SpellingSuggester.of(declared.name(), services).orElse("SERVICE"))));
    }

    private static Optional<DroppedRouterReason> notEnabled(Container container) {
        if (container
                .label(ENABLE)
                .filter(value -> value.matches("(?i)true|t|1"))
                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new DroppedRouterReason(
                "not_enabled",
                container.place() + " lacks the label " + ENABLE + "=true",
                set(ENABLE, "true") + " If the container is not meant to be served, set it to false."));
    }

    /**
     * The containers of one Compose service may share a router. Others differ at least in the service that the router
     * gets.
     */
    private static Optional<DroppedRouterReason> definedTwice(
            LabelDeclaredRouter declared, List<LabelDeclaredRouter> namesakes) {
        List<Container> containers = namesakes.stream()
                .map(LabelDeclaredRouter::container)
                .distinct()
                .toList();
        if (containers.stream().map(one -> definition(one, declared)).distinct().count() < 2) {
            return Optional.empty();
        }
        Container renamed = containers.stream()
                .min(Comparator.comparing(one -> one.name().equalsIgnoreCase(declared.name())))
                .orElseThrow();
        return Optional.of(new DroppedRouterReason(
                "defined_twice",
                containers.stream().map(Container::place).collect(Collectors.joining(" and ")) + " define the router "
                        + declared.name() + " differently",
                "In the labels of " + renamed.place() + ", replace '.routers." + declared.name() + ".' by '.routers."
                        + LabelDeclaredRouter.routerName(renamed) + ".'."));
    }

    private static List<Object> definition(Container container, LabelDeclaredRouter declared) {
        TraefikConfigTree section = LabelConfigParser.tree(container.labels())
                .at(declared.protocol().key());
        TraefikConfigTree router = section.at("routers", declared.name());
        List<String> services = section.at("services").keys();
        Object service = services.isEmpty()
                ? List.of(container.name(), container.label("com.docker.compose.project"))
                : services;
        return router.at("service").exists() ? List.of(router) : List.of(router, service);
    }

    private static String set(String label, String value) {
        return "Set the label '" + label + "=" + value + "'.";
    }
}
