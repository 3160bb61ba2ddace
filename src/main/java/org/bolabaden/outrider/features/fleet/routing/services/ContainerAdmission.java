package org.bolabaden.outrider.features.fleet.routing.services;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ListedContainer;
import org.bolabaden.outrider.features.fleet.docker.RefusedContainers;
import org.bolabaden.outrider.features.fleet.holders.HolderAdmission;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Decides how Traefik sees each container of this node. It has no effects. Not thread-safe.
 *
 * <ol>
 *   <li>A container that the holders refuse keeps its routers, with rules that leave out the refused hosts. So it still
 *       has its claims, and serves its other hosts.
 *   <li>Traefik would merge such a container with an admitted one that has the same router or service. Then it is hidden.
 *   <li>A container that the holders have not judged yet is hidden too, while an older one of another project has its rule.
 * </ol>
 */
public final class ContainerAdmission {
    private final KeyedMemoizer<String, List<RequestedRouter>> routers = new KeyedMemoizer<>();

    /**
     * What a decision of the routing knows.
     *
     * @param traefik its reading of Traefik
     * @param running its containers
     * @param registry that of services.yaml
     */
    public record Known(HolderAdmission holders, TraefikConfig traefik, List<Container> running, Registry registry) {}

    /** Judges Docker's list, which has the oldest container first. */
    public RefusedContainers judge(List<ListedContainer> all, Known known) {
        routers.begin(List.of());
        Judge judge = new Judge(known);
        List<ListedContainer> admitted = new ArrayList<>();
        Map<ListedContainer, Map<String, String>> withheld = new HashMap<>();
        List<Map.Entry<ListedContainer, Optional<String>>> refused = new ArrayList<>();
        all.stream().filter(ListedContainer::mayClaim).forEach(listed -> {
            Map<String, String> labels = judge.labelsFor(listed);
            if (!labels.isEmpty()) {
                withheld.put(listed, labels);
            } else if (listed.isForTraefik()
                    && listed.runs()
                    && listed.container().health() == Container.Health.READY
                    && judge.comesSecond(listed)) {
                refused.add(Map.entry(listed, Optional.empty()));
            } else if (listed.isForTraefik()) {
                admitted.add(listed);
            }
        });
        Set<String> taken = withheld.isEmpty() ? Set.of() : namesOfRunning(admitted);
        withheld.forEach((listed, labels) -> refused.add(Map.entry(
                listed,
                Optional.of(json(labels))
                        .filter(_ -> Collections.disjoint(taken, namesOf(listed).toList())))));
        return RefusedContainers.of(refused);
    }

    private Set<String> namesOfRunning(List<ListedContainer> admitted) {
        return admitted.stream()
                .filter(ListedContainer::runs)
                .flatMap(this::namesOf)
                .collect(Collectors.toSet());
    }

    /** Returns the container's routers and services, by whose names Traefik merges containers. */
    private Stream<String> namesOf(ListedContainer listed) {
        Stream<String> services = listed.container().labels().keySet().stream()
                .map(label -> label.split("\\.", 5))
                .filter(keys -> keys.length == 5 && keys[2].equalsIgnoreCase("services"))
                .map(keys -> keys[1] + " service " + keys[3]);
        return Stream.concat(routersOf(listed).stream().map(RequestedRouter::key), services);
    }

    private List<RequestedRouter> routersOf(ListedContainer listed) {
        return routers.of(listed.id(), listed.container().labels(), () -> RequestedRouter.of(listed.container()));
    }

    private static String json(Map<String, String> labels) {
        ObjectNode object = JsonTrees.object();
        labels.forEach(object::put);
        return object.toString();
    }

    /** Asks the holders of one decision. */
    private final class Judge {
        private final HolderAdmission holders;
        private final HostNameOwnershipRules ownership;
        private final Map<String, Container> running = new HashMap<>();
        private final Map<String, Router> loaded = new HashMap<>();
        private final Set<String> seen = new HashSet<>();

        private final Map<Map.Entry<ClaimedHost, String>, ListedContainer> firstByRule = new HashMap<>();

        Judge(Known known) {
            holders = known.holders();
            ownership = new HostNameOwnershipRules(known.registry(), new AbsentNodes(Map.of(), Map.of()));
            known.running().forEach(container -> running.put(container.place(), container));
            Stream.of(known.traefik().http(), known.traefik().tcp())
                    .flatMap(routing -> routing.routers().values().stream())
                    .filter(router -> router.provider().equals(LabelConfigParser.PROVIDER))
                    .forEach(router -> {
                        String key = RequestedRouter.key(router.protocol(), router.shortName());
                        seen.add(key);
                        if (router.enabled()) {
                            loaded.put(key, router);
                        }
                    });
        }

        /**
         * Returns the labels that keep the container from its refused hosts; none if it has no such host. All its routers
         * lose such a host, or an open one would get the requests of a protected one.
         */
        Map<String, String> labelsFor(ListedContainer listed) {
            List<RequestedRouter> own =
                    routersOf(listed).stream().map(this::withDefaultRule).toList();
            List<ClaimedHost> refused =
                    own.stream().flatMap(router -> refusedHosts(router, listed)).toList();
            Map<String, String> labels = new TreeMap<>();
            own.stream()
                    .filter(router -> !Collections.disjoint(router.byHost().keySet(), refused))
                    .forEach(router -> labels.putAll(router.labelsWithout(refused, listed.container())));
            return labels;
        }

        /** Notes the rules of a running container, and returns true if it has to wait for the holders' decision. */
        boolean comesSecond(ListedContainer listed) {
            List<ListedContainer> firsts = routersOf(listed).stream()
                    .flatMap(router -> router.byHost().entrySet().stream())
                    .map(rule -> firstByRule.computeIfAbsent(rule, _ -> listed))
                    .toList();
            return firsts.stream().anyMatch(first -> !first.sharesWith(listed) && !isDecided(first, listed));
        }

        private boolean isDecided(ListedContainer first, ListedContainer second) {
            return isKnown(second) && routersOf(first).stream().anyMatch(router -> seen.contains(router.key()));
        }

        private RequestedRouter withDefaultRule(RequestedRouter labelled) {
            Router router = loaded.get(labelled.key());
            return router != null && labelled.rule().isEmpty() ? RequestedRouter.of(router) : labelled;
        }

        private Stream<ClaimedHost> refusedHosts(RequestedRouter router, ListedContainer listed) {
            Router inTraefik = loaded.get(router.key());
            boolean decided = inTraefik != null
                    && inTraefik.ruleText().strip().equals(router.rule().strip())
                    && isKnown(listed);
            return router.requestsOf(listed)
                    .filter(request -> decided ? holders.refuses(request) : holders.wouldRefuse(request))
                    .map(HolderAdmission.Request::host)
                    .filter(host -> ownership.isLeftToLabels(host.text()));
        }

        private boolean isKnown(ListedContainer listed) {
            Container known = running.get(listed.name());
            return known != null && known.labels().equals(listed.container().labels());
        }
    }
}
