package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.LeftOut;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Traefik's static configuration, from its file or from the flags of its container.
 *
 * @param entryPoints by name in lower case; none if the configuration was not read
 * @param container Traefik's own, which publishes the entry points
 * @param closedBy the unread or unknown settings that make every imported service refuse all clients
 */
record ImportedTraefikStaticConfig(
        TraefikConfigTree tree,
        Map<String, EntryPoint> entryPoints,
        Optional<Container> container,
        List<String> closedBy) {
    // These static settings do not decide whether a request is served. A plugin counts where a middleware uses it.
    private static final String HARMLESS =
            "global api log accessLog metrics ping tracing certificatesResolvers experimental"
                    + " hostResolver ocsp spiffe pilot configFile serversTransport tcpServersTransport core.defaultRuleSyntax"
                    + " providers.providersThrottleDuration providers.file entryPoints";
    private static final List<String> OF_DOCKER = List.of(
            "exposedByDefault",
            "constraints",
            "defaultRule",
            "endpoint",
            "network",
            "watch",
            "tls",
            "username",
            "password",
            "useBindPortIP",
            "httpClientTimeout",
            "allowEmptyServices",
            "refreshSeconds",
            "swarmMode",
            "swarmModeRefreshSeconds");

    /** Reads the static settings from files, containers and the API. The API's entry points win. */
    static ImportedTraefikStaticConfig read(
            List<TraefikConfigTree> files, List<Container> containers, RunningTraefikConfig running) {
        List<Container> traefiks =
                containers.stream().filter(one -> one.traefik().isPresent()).toList();
        List<TraefikConfigTree> trees = new ArrayList<>(files);
        List<String> closedBy = new ArrayList<>();
        Map<String, EntryPoint> entryPoints = new TreeMap<>();
        running.config().entryPoints().forEach((name, known) -> entryPoints.put(lower(name), known));
        boolean asked = !entryPoints.isEmpty();
        for (Container traefik : traefiks) {
            if (!asked) {
                traefik.unclear()
                        .ifPresent(
                                reason -> closedBy.add("the entry points of " + traefik.name() + ", since " + reason));
            }
            if (traefik.traefik().orElseThrow().isWhole()) {
                trees.add(tree(traefik.traefik().orElseThrow().flags()));
            } else if (files.isEmpty() && !asked) {
                closedBy.add(
                        "the entry points of " + traefik.name()
                                + ", which may require authentication: import its traefik.yml too, or give its API's URL with --traefik");
            }
        }
        if (trees.stream().distinct().count() > 1) {
            closedBy.add("the entry points of a second Traefik: import each Traefik by itself");
        }
        TraefikConfigTree tree = trees.stream().findFirst().orElse(TraefikConfigTree.MISSING);
        tree.at("entryPoints")
                .keys()
                .forEach(name ->
                        entryPoints.putIfAbsent(lower(name), new EntryPoint(name, tree.at("entryPoints", name))));
        unknownKeys(tree, asked).forEach(key -> closedBy.add(key + " of Traefik's static configuration"));
        return new ImportedTraefikStaticConfig(
                tree, entryPoints, traefiks.stream().findFirst(), closedBy);
    }

    /**
     * Returns the static keys that are not understood. Another provider is among them, since its routers may protect a
     * path, unless the API was asked and shows these.
     */
    private static List<String> unknownKeys(TraefikConfigTree tree, boolean asked) {
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(tree);
        keys.harmless(HARMLESS + (asked ? " providers" : ""));
        OF_DOCKER.forEach(key -> keys.harmless("providers.docker." + key + " providers.swarm." + key));
        return keys.rest();
    }

    private static TraefikConfigTree tree(Map<String, String> flags) {
        Map<String, String> labels = new HashMap<>();
        flags.forEach((name, value) -> labels.put("traefik." + name, value));
        return LabelConfigParser.tree(labels).node() instanceof ObjectNode keys
                ? new TraefikConfigTree(ContainerLabelConverter.withLists(keys))
                : TraefikConfigTree.MISSING;
    }

    boolean exposesByDefault() {
        return List.of("docker", "swarm").stream()
                .map(provider ->
                        tree.at("providers", provider, "exposedByDefault").text())
                .allMatch(written -> written.isEmpty() || isTrue(written));
    }

    /** Returns a note on the provider's constraints, which may keep Traefik from reading a container's labels. */
    Optional<String> constraints() {
        return List.of("docker", "swarm").stream()
                .filter(provider ->
                        !tree.at("providers", provider, "constraints").text().isEmpty())
                .map(provider -> "providers." + provider + ".constraints, which may make Traefik ignore this container")
                .findFirst();
    }

    /** Says which of Traefik's files were not among those that were read. */
    List<ImportResult> unseen(boolean dynamicFiles) {
        if (entryPoints.isEmpty()) {
            return List.of(new LeftOut(
                    "Traefik's entry points",
                    "they are not in the imported files, so any authentication on them is missing here: import"
                            + " traefik.yml or Traefik's Compose file too"));
        }
        return tree.at("providers", "file").exists() && !dynamicFiles
                ? List.of(
                        new LeftOut(
                                "Traefik's dynamic files",
                                "they are not among the imported files, so any access control in them is missing here: import them too"))
                : List.of();
    }

    /** Returns true for the texts that Go reads as true. */
    static boolean isTrue(String text) {
        return text.matches("1|t|T|true|TRUE|True");
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
