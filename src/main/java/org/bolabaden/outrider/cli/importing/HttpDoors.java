package org.bolabaden.outrider.cli.importing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.HostPattern;

/**
 * Chooses the frontend ports of a haproxy.cfg that become the edge's two HTTP ports. A firewall may have guarded any
 * other port, so its services are imported to refuse all clients. Pure.
 *
 * @param services makes the services of one port, or of a TLS port and a plain one
 */
record HttpDoors(String file, Function<List<HaproxyDoor>, List<Finding>> services) {
    private static final String SHARED = ", and all http services share the edge's two ports";

    /**
     * Returns the services of all HTTP ports.
     *
     * @param serves tells whether a port leads to any server
     */
    List<Finding> read(List<HaproxyDoor> doors, Predicate<HaproxyDoor> serves) {
        List<HaproxyDoor> main = main(doors, serves);
        main.stream()
                .filter(door -> !door.isUsual())
                .forEach(door -> door.draft().closeBecause(where(door) + SHARED));
        List<Finding> found = new ArrayList<>(main.isEmpty() ? List.of() : services.apply(main));
        Set<Integer> read = main.stream()
                .map(door -> door.frontend().section().number())
                .collect(Collectors.toCollection(HashSet::new));
        main.stream()
                .filter(HaproxyDoor::tls)
                .forEach(door -> found.add(leftOut(
                        door,
                        "the certificates of " + door.line()
                                + ": set HTTPS up in watcher.yaml, or the services are served by plain HTTP")));
        for (HaproxyDoor door :
                doors.stream().filter(door -> !main.contains(door)).toList()) {
            if (read.add(door.frontend().section().number())) {
                door.draft().closeBecause(where(door) + SHARED);
                List<Finding> earlier = List.copyOf(found);
                services.apply(List.of(door)).forEach(one -> found.add(beside(earlier, one, door)));
            } else {
                found.add(leftOut(door, where(door) + " too" + SHARED));
            }
        }
        return found;
    }

    /**
     * Returns the main ports: 443 and 80. Without these, as in a container, the two ports of a single frontend take
     * their place.
     */
    private static List<HaproxyDoor> main(List<HaproxyDoor> doors, Predicate<HaproxyDoor> serves) {
        List<HaproxyDoor> usual = oneOfEachKind(doors.stream().filter(HaproxyDoor::isUsual));
        List<HaproxyDoor> serving = doors.stream().filter(serves).toList();
        List<HaproxyDoor> others = oneOfEachKind(serving.stream());
        boolean oneSite = others.size() == serving.size()
                && serving.stream()
                                .map(door -> door.frontend().section().number())
                                .distinct()
                                .count()
                        == 1;
        return usual.isEmpty() && oneSite ? others : usual;
    }

    private static List<HaproxyDoor> oneOfEachKind(Stream<HaproxyDoor> doors) {
        Map<Boolean, HaproxyDoor> byTls = new TreeMap<>(Comparator.reverseOrder());
        doors.sorted(Comparator.comparing(door -> !door.everywhere()))
                .forEach(door -> byTls.putIfAbsent(door.tls(), door));
        return List.copyOf(byTls.values());
    }

    private static Finding beside(List<Finding> earlier, Finding one, HaproxyDoor door) {
        boolean taken = one instanceof ServiceDraft draft
                && earlier.stream().anyMatch(other -> other instanceof ServiceDraft first && overlap(first, draft));
        return taken
                ? new Finding.LeftOut(
                        one.from(), where(door) + ", and a service of another port takes the same requests")
                : one;
    }

    private static boolean overlap(ServiceDraft one, ServiceDraft other) {
        return one.reach.hosts().stream()
                .map(HostPattern::new)
                .anyMatch(host ->
                        other.reach.hosts().stream().map(HostPattern::new).anyMatch(host::overlaps));
    }

    private static String where(HaproxyDoor door) {
        return "it was at "
                + (door.port() > 0 && door.everywhere()
                        ? "port " + door.port()
                        : door.line().word(1));
    }

    private Finding leftOut(HaproxyDoor door, String reason) {
        return new Finding.LeftOut(
                HaproxyFile.place(
                        door.frontend().section().name(), file, door.line().number()),
                reason);
    }
}
