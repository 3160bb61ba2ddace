package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.docker.ContainerInTransition.Kind;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;

/**
 * Finds the containers that come and go, from Docker's events and successive lists. It knows them by name. Not
 * thread-safe.
 */
final class ContainerTransitionTracker {

    private static final Pattern SERVICE = Pattern.compile("traefik\\.http\\.services\\.([^.]+)\\..*");

    /** How long Docker's list may lag behind its events. */
    private static final Duration LAG = Duration.ofSeconds(5);

    private static final int SIGKILL_CODE = 137;

    private final Map<String, ContainerInTransition> transitions = new TreeMap<>();
    private final Map<String, Exit> unlistedExits = new HashMap<>();
    private final Set<String> stoppedOnPurpose = new HashSet<>();
    private final Set<String> killedByOthers = new HashSet<>();
    private Map<String, Running> running = new HashMap<>();
    private boolean listedBefore;

    private record Exit(String id, int code, Instant at) {}

    private record Running(String id, Container container, Set<String> addresses) {

        static Running of(JsonNode listed) {
            return new Running(
                    listed.path("Id").asText(),
                    ContainerListParser.container(listed),
                    listed.at("/NetworkSettings/Networks")
                            .valueStream()
                            .map(network -> network.path("IPAddress").asText())
                            .filter(address -> !address.isEmpty())
                            .collect(Collectors.toSet()));
        }

        boolean isReady() {
            return container.health() == Container.Health.READY;
        }

        ContainerInTransition transition(Kind kind, Instant now) {
            boolean hidden = container.label("traefik.enable").orElse("").equalsIgnoreCase("false");
            Set<String> services = container.labels().keySet().stream()
                    .map(label -> SERVICE.matcher(label.toLowerCase(Locale.ROOT)))
                    .filter(Matcher::matches)
                    .map(label -> label.group(1) + "@" + LabelConfigParser.PROVIDER)
                    .collect(Collectors.toSet());
            return new ContainerInTransition(
                    kind,
                    now,
                    OutriderLabels.requests(container).collect(Collectors.toSet()),
                    hidden ? Set.of() : services,
                    addresses);
        }
    }

    /** Records that the container has got its signal to stop. */
    void signalled(String name, Instant now) {
        stoppedOnPurpose.add(name);
        Optional.ofNullable(running.get(name))
                .ifPresent(one -> transitions.put(name, one.transition(Kind.STOPPING, now)));
    }

    /** Records the container's end. Returns true if the last list has it as running, or lacks that it was killed. */
    boolean died(String name, int code, Instant now) {
        Running was = running.get(name);
        if (was != null) {
            unlistedExits.put(name, new Exit(was.id(), code, now));
        }
        boolean killed = code == SIGKILL_CODE && !stoppedOnPurpose.contains(name) && killedByOthers.add(name);
        return was != null || killed;
    }

    /** Records the container's start. Returns true if the last list does not have it as running. */
    boolean started(String name) {
        unlistedExits.remove(name);
        killedByOthers.remove(name);
        stoppedOnPurpose.remove(name);
        if (is(name, Kind.STOPPING)) {
            transitions.remove(name);
            running.remove(name);
        }
        return !running.containsKey(name);
    }

    /**
     * Writes the ends that events have told into the list. Docker 20.10 sends {@code die} while it still lists the
     * container as running. Only the lack of a {@code kill} event tells {@code kill -9} from {@code docker kill};
     * Podman's events do not.
     */
    void correct(JsonNode list, Instant now) {
        Map<String, Exit> reported = Map.copyOf(unlistedExits);
        unlistedExits.clear();
        for (JsonNode listed : list) {
            String name = ContainerListParser.name(listed);
            Exit exit = reported.get(name);
            if (exit != null
                    && now.isBefore(exit.at().plus(LAG))
                    && exit.id().equals(listed.path("Id").asText())
                    && listed.path("State").asText().equals("running")
                    && listed instanceof ObjectNode entry) {
                entry.put("State", "exited").put("Status", "Exited (" + exit.code() + ")");
                unlistedExits.put(name, exit);
            }
            if (killedByOthers.contains(name)
                    && !listed.has(PodmanListAdapter.PODMAN)
                    && ContainerState.exitCode(listed).equals(Integer.toString(SIGKILL_CODE))
                    && listed instanceof ObjectNode entry) {
                entry.put(ContainerState.KILLED_BY_OTHERS, true);
            }
        }
    }

    /**
     * Compares Docker's list of all containers with the last one. The containers of the first list do not count as new.
     */
    void listed(JsonNode list, Instant now) {
        Map<String, Running> before = running;
        running = new HashMap<>();
        list.valueStream()
                .filter(ContainerState::isRunning)
                .forEach(one -> running.put(ContainerListParser.name(one), Running.of(one)));
        Set<String> names = list.valueStream().map(ContainerListParser::name).collect(Collectors.toSet());
        stoppedOnPurpose.retainAll(names);
        killedByOthers.retainAll(names);
        List.copyOf(transitions.keySet()).forEach(name -> update(name, now));
        running.forEach((name, one) -> {
            Running was = before.get(name);
            boolean known = was != null && was.id().equals(one.id()) && (was.isReady() || is(name, Kind.STOPPING));
            if (one.isReady() && !known) {
                begin(name, one, now);
            }
        });
        listedBefore = true;
    }

    private void update(String name, Instant now) {
        Running one = running.get(name);
        if (one != null && is(name, Kind.STOPPING) && !isStopping(name, now)) {
            stoppedOnPurpose.remove(name);
        }
        boolean ready = one != null && one.isReady();
        transitions.computeIfPresent(name, (_, transition) -> switch (transition.kind()) {
            case STOPPING -> one == null ? transition.then(Kind.ENDED, now) : transition;
            case ONE_OFF -> ready ? transition : transition.then(Kind.ENDED, now);
            case STARTED -> ready ? transition : null;
            case ENDED -> transition;
        });
        transitions.computeIfPresent(name, (_, transition) -> transition.isOver(now) ? null : transition);
    }

    private void begin(String name, Running one, Instant now) {
        // Docker gives a free address to the next container.
        transitions
                .values()
                .removeIf(old -> old.kind() == Kind.ENDED && !Collections.disjoint(old.addresses(), one.addresses()));
        if (one.container().isOneOff()) {
            transitions.put(name, one.transition(Kind.ONE_OFF, now));
        } else if (listedBefore) {
            transitions.put(name, one.transition(Kind.STARTED, now));
        }
    }

    private boolean is(String name, Kind kind) {
        ContainerInTransition transition = transitions.get(name);
        return transition != null && transition.kind() == kind;
    }

    boolean isStopping(String name, Instant now) {
        ContainerInTransition transition = transitions.get(name);
        return transition != null && transition.kind() == Kind.STOPPING && !transition.isOver(now);
    }

    /**
     * Returns true if the container has got a signal to stop since its start. Many programs then exit with an error.
     */
    boolean wasStopped(String name) {
        return stoppedOnPurpose.contains(name);
    }

    List<ContainerInTransition> all() {
        return List.copyOf(transitions.values());
    }
}
