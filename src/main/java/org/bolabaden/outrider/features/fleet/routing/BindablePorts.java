package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.support.process.SocketOwners;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tells which of the ports that labels ask for HAProxy may bind. A port at which a program of this host was found stays
 * that program's until the operator releases it. No wait would do: the program may only be restarting, and its clients
 * would reach another application's data.
 */
final class BindablePorts {
    // HAProxy listens at a port that has left its file until it is reloaded.
    private static final Duration UNTIL_RELOADED = Duration.ofMinutes(1);

    private final Set<Integer> ofPrograms;
    private final Map<Integer, Deadline> ofHaproxy = new HashMap<>();

    /** Starts with the ports that an earlier process has left to programs. */
    BindablePorts(SavedContainersFile saved) {
        ofPrograms = saved.services().values().stream()
                .flatMap(List::stream)
                .map(PublishedPortService::port)
                .filter(port -> !saved.ports().contains(port))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns the desired ports that are free.
     *
     * @param bound the ports that HAProxy binds for labels already
     * @param inOutput tells whether HAProxy's files have a port, such as one of services.yaml
     */
    synchronized Set<Integer> free(
            Set<Integer> desired, Set<Integer> bound, TcpBindAddresses addresses, IntPredicate inOutput) {
        ofPrograms.retainAll(desired);
        ofHaproxy.values().removeIf(Deadline::hasPassed);
        bound.forEach(this::noteHaproxyAt);
        Set<Integer> free = new HashSet<>();
        for (int port : desired) {
            if (ofPrograms.contains(port)) {
                continue;
            }
            if (!hasListener(port, addresses)) {
                free.add(port);
            } else if (inOutput.test(port)) {
                noteHaproxyAt(port);
            } else if (!ofHaproxy.containsKey(port)) {
                ofPrograms.add(port);
            }
        }
        return free;
    }

    private void noteHaproxyAt(int port) {
        ofHaproxy.put(port, Deadline.after(UNTIL_RELOADED));
    }

    /** Has each port tried anew. */
    synchronized void release() {
        ofPrograms.clear();
    }

    private static boolean hasListener(int port, TcpBindAddresses addresses) {
        try {
            return SocketOwners.read(port).isListening(addresses::overlaps);
        } catch (IOException untold) {
            return false;
        }
    }
}
