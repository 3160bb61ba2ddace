package org.bolabaden.outrider.deployment;

import static org.bolabaden.outrider.deployment.AppliedFleet.NODES;
import static org.bolabaden.outrider.deployment.AppliedFleet.STATIC;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes drawn edits on the nodes, and knows what each node's files should then be. No two edits conflict. An
 * interrupted run may or may not have reached a node, so there can be several right states.
 */
final class DrawnEdits {
    private static final List<String> FILES = List.of("a", "b", "c");
    private static final List<String> KEYS = List.of("x", "y");
    private static final List<String> STATIC_KEYS = List.of("idleTimeout", "graceTimeOut");

    private final AppliedFleet fleet;
    private final Random random;
    private final Set<Integer> deletions = new HashSet<>(Set.of(0));
    private Set<KnownEdits> states = Set.of(KnownEdits.NONE);
    private int number = 1_000;

    DrawnEdits(AppliedFleet fleet, Random random) {
        this.fleet = fleet;
        this.random = random;
    }

    private static String path(String file) {
        return "traefik/dynamic/" + file + ".yaml";
    }

    private static List<String> items(String file) {
        return Stream.concat(Stream.of(file), KEYS.stream().map(key -> file + key))
                .toList();
    }

    /** Adds, changes or deletes a dynamic file, and says what it has done. */
    String editFile(int node) throws IOException {
        String file = FILES.get(random.nextInt(FILES.size()));
        String key = file + KEYS.get(random.nextInt(KEYS.size()));
        boolean exists = fleet.read(node, path(file)).isPresent();
        boolean whole = random.nextInt(5) < 2 || !exists;
        if (!mayEdit(node, whole ? items(file) : List.of(file, key))) {
            return "nothing";
        }
        edit(node, whole ? items(file) : List.of(key));
        if (whole && exists) {
            deletions.add(number);
            Files.delete(fleet.file(node, path(file)));
            return "deletes " + file;
        }
        fleet.write(node, path(file), text(states.iterator().next(), node, file).orElseThrow());
        return (whole ? "adds " + file : "sets " + key) + " with " + number;
    }

    /** Changes a setting that needs a restart of Traefik. */
    String editStatic(int node) throws IOException {
        String key = STATIC_KEYS.get(random.nextInt(STATIC_KEYS.size()));
        if (!mayEdit(node, List.of(key))) {
            return "nothing";
        }
        edit(node, List.of(key));
        fleet.write(
                node,
                STATIC,
                fleet.read(node, STATIC).orElseThrow().replaceFirst(key + ": \\d+s", key + ": " + number + "s"));
        return "sets " + key + " with " + number;
    }

    private boolean mayEdit(int node, List<String> items) {
        return states.stream().allMatch(state -> items.stream().allMatch(item -> state.isCurrent(node, item)));
    }

    private void edit(int node, List<String> items) {
        number++;
        items.forEach(item -> change(state -> state.edited(node, item, number)));
    }

    private void change(UnaryOperator<KnownEdits> change) {
        states = states.stream().map(change).collect(Collectors.toSet());
    }

    void sent(int from, List<Integer> to) {
        if (fleet.hasTodaysScripts()) {
            to.forEach(other -> change(state -> state.caughtUp(from, other)));
        }
        change(state -> state.sent(from, to));
    }

    /** The sender has caught up with some of those nodes, and each has taken all of the sender's edits, or none. */
    void mayHaveSent(int from, List<Integer> to) {
        if (fleet.hasTodaysScripts()) {
            to.forEach(other -> mayChange(state -> state.caughtUp(from, other)));
        }
        mayChange(state -> state.sent(from, List.of()));
        to.forEach(node -> mayChange(state -> state.sent(from, List.of(node))));
    }

    private void mayChange(UnaryOperator<KnownEdits> change) {
        states = states.stream()
                .flatMap(state -> Stream.of(state, change.apply(state)))
                .collect(Collectors.toSet());
    }

    /** Returns how the nodes' files differ from a right state; empty if they are in one. */
    Optional<String> difference() {
        KnownEdits any = states.iterator().next();
        states =
                states.stream().filter(state -> differenceFrom(state).isEmpty()).collect(Collectors.toSet());
        return states.isEmpty() ? differenceFrom(any) : Optional.empty();
    }

    private Optional<String> differenceFrom(KnownEdits state) {
        for (int node : NODES) {
            for (String file : FILES) {
                Optional<String> wanted = text(state, node, file);
                Optional<String> found = fleet.read(node, path(file));
                if (!found.equals(wanted)) {
                    return Optional.of(
                            wanted.isEmpty()
                                    ? "node%d has the deleted file %s again".formatted(node, file)
                                    : "node%d has %s, expected %s".formatted(node, found, wanted));
                }
            }
            String settings = fleet.read(node, STATIC).orElseThrow();
            for (String key : STATIC_KEYS) {
                int wanted = state.of(node, key);
                if (!settings.matches("(?s).*" + key + ": " + (wanted == 0 ? "\\d{1,3}" : wanted) + "s.*")) {
                    return Optional.of("node%d does not have edit %d of %s".formatted(node, wanted, key));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> text(KnownEdits state, int node, String file) {
        String middlewares = KEYS.stream()
                .map(key -> "    %s:\n      rateLimit:\n        average: %d\n"
                        .formatted(file + key, state.of(node, file + key)))
                .collect(Collectors.joining());
        return Optional.of("http:\n  middlewares:\n" + middlewares)
                .filter(_ -> !deletions.contains(state.of(node, file)));
    }
}
