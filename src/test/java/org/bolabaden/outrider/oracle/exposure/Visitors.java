package org.bolabaden.outrider.oracle.exposure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** The clients of a fleet. They run in its own network, where the stranger has a public address. */
record Visitors(Fleet fleet, Wiring wiring, List<Place> places) {
    private static final int THREADS = 3;

    /** Each client asks each node that he can reach, under each of the site's names there. */
    Stream<Visit> throughTheFleet(Site site) {
        List<Visit> visits = new ArrayList<>();
        for (int node = 1; node <= places.size(); node++) {
            for (Client client : Client.values()) {
                if (places.get(node - 1).isAskedBy(client)) {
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
        Map<String, FleetClient> clients = new HashMap<>();
        try {
            return visits.map(visit ->
                            ask(visit, clients.computeIfAbsent(visit.client().address(), fleet::newClient)))
                    .toList();
        } finally {
            clients.values().forEach(FleetClient::close);
        }
    }

    private Answer ask(Visit visit, FleetClient client) {
        FleetNode node = fleet.node(visit.node());
        boolean outside = visit.client().address().startsWith(Fleet.PUBLIC)
                && places.get(visit.node() - 1).way() == Place.Way.DIRECT;
        ClientResponse response = client.askAt(
                outside ? node.publicAddress() : node.privateAddress(),
                visit.client().request(visit.name(), visit.path()));
        int servedBy = fleet.nodes().stream().map(FleetNode::name).toList().indexOf(response.seen("node")) + 1;
        return new Answer(visit, response.status(), servedBy, servedBy == 0 ? List.of() : seenAs(response));
    }

    /** A Traefik that trusts a node's headers adds that node to the list, as it does for any proxy in front of it. */
    private List<String> seenAs(ClientResponse response) {
        List<String> forwarded = List.of(response.seen("x-forwarded-for").split(", *", -1));
        return Stream.of(
                        response.seen("x-real-ip"),
                        forwarded.getFirst(),
                        wiring.hasHaproxy() ? forwarded.getLast() : forwarded.getFirst())
                .distinct()
                .toList();
    }
}
