package org.bolabaden.outrider.features.fleet.discovery.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A node's labels and Outrider's routers together choose the container that one Traefik with all labels would choose.
 */
@Tag("untimed")
class RanksAsOnOneHostTest {
    private static final String HOST = "shop.example.org";
    private static final List<String> PATHS = List.of("/", "/a", "/a/b", "/a/b/c", "/d");

    private enum Place {
        HERE,
        THERE,
        BOTH,
        /** On both nodes, and this node's container is sick or drained. */
        SICK_HERE
    }

    private record Label(String path, int priority, Place place) {
        String rule() {
            return "Host(`" + HOST + "`)" + (path.equals("/") ? "" : " && PathPrefix(`" + path + "`)");
        }

        NodeRoute route() {
            return TestRoutes.route(HOST, rule(), "r" + PATHS.indexOf(path), 80, NOW, priority);
        }
    }

    /** A router in this node's Traefik: a label, or Outrider's router that passes the label's requests on. */
    private record Written(Label label, boolean passesOn, int priority, List<String> except) {
        boolean takes(String path) {
            return isTaken(label.rule(), path) && except.stream().noneMatch(rule -> isTaken(rule, path));
        }
    }

    @Provide
    Arbitrary<List<Label>> labels() {
        return Combinators.combine(
                        Arbitraries.of(PATHS),
                        Arbitraries.of(-3, -2, -1, 1, 2, 3, 4, 5, 6, 7),
                        Arbitraries.of(Place.class))
                .as(Label::new)
                .list()
                .ofMinSize(2)
                .ofMaxSize(5)
                .uniqueElements(Label::path);
    }

    @Property(tries = 2000, seed = "37")
    void eachRequestGoesToAHighestLabelAndPastASickContainer(@ForAll("labels") List<Label> labels) {
        List<Written> routers = written(labels);

        for (String path : PATHS) {
            int highest = labels.stream()
                    .filter(label -> isTaken(label.rule(), path))
                    .mapToInt(Label::priority)
                    .max()
                    .orElse(0);
            assertThat(mayGet(routers, path)).as("%s among %s", path, routers).allSatisfy(router -> {
                assertThat(router.label().priority()).isEqualTo(highest);
                assertThat(router.passesOn())
                        .isEqualTo(Set.of(Place.THERE, Place.SICK_HERE)
                                .contains(router.label().place()));
            });
        }
        assertThat(routers).noneMatch(router -> router.priority() == 0);
    }

    @Property(tries = 1000, seed = "37")
    void ofEqualLabelsANodePrefersItsOwnSoThatNoRequestIsHandedBack(@ForAll("labels") List<Label> labels) {
        List<Written> routers = written(labels);

        for (String path : PATHS) {
            for (Written router : mayGet(routers, path)) {
                assertThat(labels)
                        .filteredOn(label -> router.label().place() == Place.THERE && label.place() == Place.HERE)
                        .noneMatch(own -> own.priority() == router.label().priority() && isTaken(own.rule(), path));
            }
        }
    }

    /** The routers among which Traefik chooses by chance. */
    private static List<Written> mayGet(List<Written> routers, String path) {
        List<Written> taking = routers.stream().filter(one -> one.takes(path)).toList();
        int highest = taking.stream().mapToInt(Written::priority).max().orElse(0);
        return taking.stream().filter(one -> one.priority() == highest).toList();
    }

    private static List<Written> written(List<Label> labels) {
        Map<NodeName, NodeRoutes> routesByNode = new TreeMap<>(Map.of(
                TestRoutes.HERE, TestRoutes.at("10.8.0.1", routes(labels, Place.THERE)),
                TestRoutes.OTHER, TestRoutes.at("10.8.0.2", routes(labels, Place.HERE))));
        RouterPriorities priorities = RouterPriorities.of(
                TestRoutes.HERE,
                EntryPointScheme.HTTPS,
                FleetRoutersForHostName.byHost(TestRoutes.HERE, routesByNode).get(new ClaimedHost(HOST)));
        List<Written> routers = new ArrayList<>();
        for (FleetWideRoute route : RouterPrioritiesTest.shared(routesByNode)) {
            Label label = labels.stream()
                    .filter(one -> one.rule().equals(route.route().rule()))
                    .findFirst()
                    .orElseThrow();
            int priority =
                    label.place() == Place.SICK_HERE ? priorities.above(route).orElseThrow() : priorities.below(route);
            routers.add(new Written(label, true, priority, priorities.except(route)));
            if (label.place() != Place.THERE) {
                routers.add(new Written(label, false, label.priority(), List.of()));
            }
        }
        return routers;
    }

    private static NodeRoute[] routes(List<Label> labels, Place except) {
        return labels.stream()
                .filter(label -> label.place() != except)
                .map(Label::route)
                .toArray(NodeRoute[]::new);
    }

    private static boolean isTaken(String rule, String path) {
        return Rule.asWritten(rule).match(HOST, path) == Rule.Match.YES;
    }
}
