package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;
import org.bolabaden.outrider.endtoend.rig.Reports;

/** One story's projects on a fleet. Clients write to each through each node, from its first copy's start on. */
final class WrittenFleet implements AutoCloseable {
    private static final AtomicInteger PROJECTS = new AtomicInteger();

    final Fleet fleet;

    private final Markers markers;
    private final Map<Project, Writes> writes = new HashMap<>();
    private final Map<Project, List<Writer>> writers = new HashMap<>();
    private final List<Copy> copies = new ArrayList<>();

    WrittenFleet(Fleet fleet) {
        this.fleet = fleet;
        markers = new Markers(fleet);
    }

    /** Returns nodes that have the TLS options of {@link Door#MTLS}. The test starts them. */
    static Fleet install(Path directory, int nodes) throws IOException {
        Fleet fleet = Fleet.installed(directory, nodes);
        for (FleetNode node : fleet.nodes()) {
            String ca = node.installed().giveTraefik(fleet.pki().ca());
            node.label(
                    "options",
                    PassthroughSites.tlsOptions(fleet).replace(fleet.pki().ca().toString(), ca));
        }
        return fleet;
    }

    Project project(String copies, Door... doors) {
        return project(Kind.CONTAINER, copies, doors);
    }

    Project project(Kind kind, String copies, Door... doors) {
        Project project = new Project(kind, PROJECTS.getAndIncrement(), copies, List.of(doors));
        writes.put(project, new Writes());
        return project;
    }

    /** Starts a project without a label for each door, and waits until all nodes serve them. */
    List<Copy> serve(FleetNode node, Door... doors) {
        List<Copy> started =
                Stream.of(doors).map(door -> up(project("", door), node)).toList();
        awaitServedBy(started);
        return started;
    }

    Copy up(Project project, FleetNode node) {
        return up(project, node, project.name());
    }

    Copy up(Project project, FleetNode node, String folder) {
        Copy copy = folder(project, node, folder);
        copy.up();
        writers.computeIfAbsent(project, _ -> Writer.allOf(fleet, project));
        return copy;
    }

    Copy folder(Project project, FleetNode node, String name) {
        copies.add(new Copy(project, node, name, writes.get(project)));
        return copies.getLast();
    }

    void awaitHeard() {
        awaitHeard((_, _) -> true);
    }

    void awaitHeard(BiPredicate<FleetNode, FleetNode> connected) {
        markers.awaitHeard(connected);
    }

    void awaitServedBy(Copy copy) {
        awaitServedBy(List.of(copy));
    }

    void awaitServedBy(List<Copy> some) {
        awaitAnswers(some, fleet.nodes(), Copy::toString);
    }

    void awaitServedBy(Copy copy, List<FleetNode> through) {
        awaitAnswers(List.of(copy), through, Copy::toString);
    }

    /** Waits until no container answers the clients of these copies' projects. */
    void awaitUnserved(List<Copy> some) {
        awaitAnswers(some, fleet.nodes(), _ -> "");
    }

    private void awaitAnswers(List<Copy> some, List<FleetNode> through, Function<Copy, String> taker) {
        some.forEach(copy -> writers.get(copy.project()).forEach(Writer::countAnew));
        for (Copy copy : some) {
            Reports.eventually(() -> assertThat(writers.get(copy.project()))
                    .as(() -> Reports.overview(through.getFirst()).toString())
                    .filteredOn(writer -> through.contains(writer.node()))
                    .allMatch(writer -> writer.isSteadyAt(taker.apply(copy)), "answered by " + taker.apply(copy)));
        }
    }

    /** Replaces the clients, so that none waits for a host that was off. */
    void reconnect() {
        writers.replaceAll((project, old) -> {
            old.forEach(Writer::close);
            return Writer.allOf(fleet, project);
        });
    }

    /** Waits until these nodes serve the copies, and returns when the last of them began to. */
    Instant servedSince(List<Copy> some, List<FleetNode> through) {
        awaitAnswers(some, through, Copy::toString);
        return some.stream()
                .flatMap(copy -> writers.get(copy.project()).stream())
                .filter(writer -> through.contains(writer.node()))
                .map(Writer::alikeSince)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Waits until that many containers have answered the project's clients. */
    void awaitContainers(Project project, int count) {
        Set<String> seen = new HashSet<>();
        Reports.eventually(() -> {
            writers.get(project).stream()
                    .map(Writer::lastAnswer)
                    .filter(ClientResponse::reachedContainer)
                    .forEach(answer -> seen.add(answer.container()));
            assertThat(seen).hasSize(count);
        });
    }

    /** Asserts that these copies took their project's writes one after the other, and that no other took any. */
    void assertWritesWentTo(Copy... inTurn) {
        Writes taken = writes.get(inTurn[0].project());
        assertThat(taken.turns())
                .as(taken::toString)
                .isEqualTo(Stream.of(inTurn).map(Copy::toString).toList());
    }

    static List<JsonNode> causes(FleetNode node, String kind, String subjectPrefix) {
        return Reports.overview(node)
                .path("causes")
                .valueStream()
                .filter(cause -> cause.path("kind").asText().equals(kind)
                        && cause.path("subject").asText().startsWith(subjectPrefix))
                .toList();
    }

    static void awaitCause(FleetNode node, String kind, String subjectPrefix) {
        Reports.eventually(() -> assertThat(causes(node, kind, subjectPrefix))
                .as(() -> kind + " of " + subjectPrefix + " in " + Reports.overview(node))
                .isNotEmpty());
    }

    /** Waits until the status of every node has the copy as refused. */
    void awaitRefused(Copy copy) {
        fleet.nodes()
                .forEach(node -> awaitCause(node, "second_copy", copy.project().service() + " " + copy.node()));
    }

    void forget(Project project, FleetNode node) {
        Reports.eventually(() -> new Operator(fleet, node).types("forget", project.service()));
    }

    /** Ends the clients and removes all projects. */
    @Override
    public void close() {
        writers.values().forEach(ofOne -> ofOne.forEach(Writer::close));
        copies.forEach(Copy::endOneOff);
        copies.forEach(Copy::down);
    }
}
