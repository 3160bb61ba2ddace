package org.bolabaden.outrider.endtoend.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A user repeats the failover of "Get started" with a project of each {@link Kind}, while clients write through both nodes. */
@GuardsOrWrites
class OwnDataIT {
    private final Map<Kind, Writes> writes = new EnumMap<>(Kind.class);
    private final List<Writer> writers = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void aSecondCopyWithOtherDataTakesNoWriteAndStatelessCopiesShareAndFailOver() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            Markers markers = new Markers(fleet);
            List<Copy> first = upAll(alder);
            fleet.start();
            markers.awaitHeard((_, _) -> true);
            startWriters(fleet);
            awaitAnswers(_ -> true, alder);

            upAll(birch);
            markers.awaitHeard((_, _) -> true);
            awaitAnswers(writer -> !hasOwnData(writer) && writer.node().equals(birch), birch);
            assertThatOnlyAlderTookWrites();
            awaitAnswers(writer -> hasOwnData(writer) || writer.node().equals(alder), alder);

            first.forEach(Copy::stop);
            markers.awaitHeard((_, _) -> true);
            awaitAnswers(writer -> !hasOwnData(writer), birch);
            assertThatOnlyAlderTookWrites();
        }
    }

    @Test
    void aMoveThatOvertakesTraefikCanBeTakenBackWithoutACommand() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            Project project = project(Kind.BIND);
            Writes taken = new Writes();
            List<Copy> copies = fleet.nodes().stream()
                    .map(node -> new Copy(project, node, project.name(), taken))
                    .toList();
            Markers markers = new Markers(fleet);
            copies.getFirst().up();
            fleet.start();
            fleet.nodes().forEach(node -> writers.add(new Writer(fleet, project, node)));
            awaitAnswers(_ -> true, fleet.node(1));

            for (int move = 0; move < 4; move++) {
                Copy here = copies.get(move % 2);
                Copy there = copies.get((move + 1) % 2);
                there.create();
                markers.awaitHeard((_, _) -> true);
                here.down();
                here.copyDataTo(there);
                there.up();
                awaitAnswers(_ -> true, there.node());
            }

            assertThat(taken.firstFault()).isEmpty();
        }
    }

    @Test
    void aRefusedEmptyCopyDoesNotBecomeTheHolderByBeingRemoved() throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            Project project = project(Kind.VOLUME);
            Writes taken = new Writes();
            Copy first = new Copy(project, fleet.node(1), project.name(), taken);
            Copy empty = new Copy(project, fleet.node(2), project.name(), taken);
            Markers markers = new Markers(fleet);
            first.up();
            fleet.start();
            fleet.nodes().forEach(node -> writers.add(new Writer(fleet, project, node)));
            awaitAnswers(_ -> true, fleet.node(1));

            for (Runnable command : List.<Runnable>of(
                    first::down, empty::up, empty::down, empty::up, empty::update, empty::down, first::up)) {
                command.run();
                markers.awaitHeard((_, _) -> true);
            }

            awaitAnswers(_ -> true, fleet.node(1));
            assertThat(taken.firstFault()).isEmpty();
        }
    }

    private static Project project(Kind kind) {
        return new Project(kind, kind.ordinal());
    }

    private List<Copy> upAll(FleetNode node) {
        List<Copy> copies = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            copies.add(new Copy(
                    project(kind), node, project(kind).name(), writes.computeIfAbsent(kind, _ -> new Writes())));
        }
        copies.forEach(Copy::up);
        return copies;
    }

    private void startWriters(Fleet fleet) {
        for (Kind kind : Kind.values()) {
            fleet.nodes().forEach(node -> writers.add(new Writer(fleet, project(kind), node)));
        }
    }

    private static boolean hasOwnData(Writer writer) {
        return writer.project().kind().hasOwnData();
    }

    private void awaitAnswers(Predicate<Writer> chosen, FleetNode from) {
        writers.forEach(Writer::countAnew);
        Reports.eventually(() -> assertThat(writers)
                .filteredOn(chosen)
                .allMatch(writer -> writer.isServed() && writer.lastAnswer().equals(from.name()), "served by " + from));
    }

    private void assertThatOnlyAlderTookWrites() {
        assertThat(Kind.values())
                .filteredOn(Kind::hasOwnData)
                .allSatisfy(kind -> assertThat(writes.get(kind).taken()).containsOnlyKeys(project(kind) + " on alder"));
    }
}
