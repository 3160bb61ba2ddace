package org.bolabaden.outrider.oracle.exposure;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/** The clients of a fleet. They run in its own network, where the stranger has a public address. */
record Visitors(Fleet fleet, List<Place> places) {
    private static final int THREADS = 3;

    /** Each client asks each node that he can reach, under each of the site's names there. */
    Stream<Visit> throughTheFleet(Site site) {
        List<Visit> visits = new ArrayList<>();
        for (int node = 1; node <= places.size(); node++) {
            for (Client client : Client.values()) {
                if (client.isPrivate() || places.get(node - 1).isReachedByStrangers()) {
                    for (String name : namesAt(site, node)) {
                        for (String path : site.paths()) {
                            visits.add(new Visit(site, client, node, name, path));
                        }
                    }
                }
            }
        }
        return visits.stream();
    }

    private List<String> namesAt(Site site, int node) {
        List<String> names = new ArrayList<>(List.of(site.host()));
        if (site.entry() == Site.Entry.ALIAS) {
            names.add(site.alias());
        }
        if (site.isListed() && site.copyOn(node).isPresent()) {
            names.add(site.nameAt(fleet.node(node).name()));
        }
        return names;
    }

    /** Each client asks each labelled copy's own node, even one that he could not reach. */
    static Stream<Visit> atHome(Site site) {
        return site.labelled()
                .flatMap(copy -> Stream.of(Client.values())
                        .flatMap(client -> site.paths().stream()
                                .map(path -> new Visit(site, client, copy.node(), site.host(), path))));
    }

    List<Answer> ask(List<Site> sites, Function<Site, Stream<Visit>> visits) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<CompletableFuture<List<Answer>>> asked = sites.stream()
                    .map(site -> CompletableFuture.supplyAsync(() -> ask(visits.apply(site)), threads))
                    .toList();
            return asked.stream().flatMap(answers -> answers.join().stream()).toList();
        }
    }

    private List<Answer> ask(Stream<Visit> visits) {
        try (FleetClient stranger = fleet.newClient(Source.STRANGER);
                FleetClient lan = fleet.newClient(Source.LAN)) {
            return visits.map(visit -> ask(visit, visit.client().isPrivate() ? lan : stranger))
                    .toList();
        }
    }

    private Answer ask(Visit visit, FleetClient client) {
        FleetNode node = fleet.node(visit.node());
        boolean outside = !visit.client().isPrivate() && places.get(visit.node() - 1) == Place.PUBLIC;
        ClientResponse response = client.askAt(
                outside ? node.publicAddress() : node.privateAddress(),
                visit.client().request(visit.name(), visit.path()));
        int servedBy = fleet.nodes().stream().map(FleetNode::name).toList().indexOf(response.seen("node")) + 1;
        return new Answer(visit, response.status(), servedBy);
    }
}
