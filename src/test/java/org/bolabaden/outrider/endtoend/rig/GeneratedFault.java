package org.bolabaden.outrider.endtoend.rig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication.Mood;
import org.bolabaden.outrider.endtoend.rig.WatchedFleet.Site;

/**
 * One fault in a {@link WatchedFleet}.
 *
 * @param site the site that gets most clients meanwhile
 * @param node the number of the node at which the fault happens
 */
public record GeneratedFault(Kind kind, Site site, int node) {
    public enum Kind {
        CONTAINER_DIES,
        PAGES_FAIL,
        PAGES_HANG,
        INNER_PAGES_FAIL,
        INNER_PAGES_HANG,
        TRAEFIK_DIES,
        TRAEFIK_FREEZES,
        HAPROXY_DIES,
        HAPROXY_FREEZES,
        /** The node hears nothing of the site's first node. */
        DEAF_TO_THE_OWNER,
        /** The node gets no large packet from the other nodes. */
        WRONG_MTU,
        CATCH_ALL,
        /** Traefik restarts beside a file that it cannot use, and so loads none. */
        BROKEN_FILE,
        EXPIRED_CERTIFICATE,
        UNTRUSTED_CERTIFICATE
    }

    /** So many faults. Every kind comes once before any comes again. */
    public static List<GeneratedFault> of(long seed, int count) {
        Random random = new Random(seed);
        List<Kind> kinds = new ArrayList<>();
        while (kinds.size() < count) {
            List<Kind> round = new ArrayList<>(List.of(Kind.values()));
            Collections.shuffle(round, random);
            kinds.addAll(round);
        }
        return kinds.stream().limit(count).map(kind -> of(kind, random)).toList();
    }

    private static GeneratedFault of(Kind kind, Random random) {
        Site site = WatchedFleet.SITES.get(random.nextInt(WatchedFleet.SITES.size()));
        List<Integer> places = Stream.of(1, 2, 3)
                .filter(number ->
                        kind.compareTo(Kind.TRAEFIK_DIES) >= 0 || site.nodes().contains(number))
                .filter(number -> kind != Kind.DEAF_TO_THE_OWNER
                        || !number.equals(site.nodes().getFirst()))
                .toList();
        return new GeneratedFault(kind, site, places.get(random.nextInt(places.size())));
    }

    /** Makes it happen, and returns what ends it. */
    Runnable begin(WatchedFleet watched) {
        Fleet fleet = watched.fleet();
        FleetNode at = fleet.node(node);
        return switch (kind) {
            case CONTAINER_DIES -> after(() -> watched.kill(site, at), () -> watched.run(site, at));
            case PAGES_FAIL -> mood(watched, Mood.FAILS);
            case PAGES_HANG -> mood(watched, Mood.HANGS);
            case INNER_PAGES_FAIL -> mood(watched, Mood.FAILS_BEHIND_THE_FRONT_PAGE);
            case INNER_PAGES_HANG -> mood(watched, Mood.HANGS_BEHIND_THE_FRONT_PAGE);
            case TRAEFIK_DIES -> after(at.traefik()::kill, at.traefik()::start);
            case TRAEFIK_FREEZES -> frozen(at, at.traefik());
            case HAPROXY_DIES -> after(at.haproxy()::kill, at.haproxy()::start);
            case HAPROXY_FREEZES -> frozen(at, at.haproxy());
            case DEAF_TO_THE_OWNER ->
                dropped(fleet, "-s " + fleet.node(site.nodes().getFirst()).privateAddress());
            case WRONG_MTU -> dropped(fleet, "-i eth0 -s " + Fleet.PRIVATE_NETWORK + " -m length --length 700:65535");
            case CATCH_ALL -> labelled(at, """
                        http:
                          routers: {fault: {rule: 'PathPrefix(`/`)', priority: 100000, service: fault, tls: {}}}
                          services: {fault: {loadBalancer: {servers: []}}}
                        """);
            case BROKEN_FILE -> {
                Runnable end = labelled(at, "http: {routers: [unclosed");
                at.traefik().restart();
                yield end;
            }
            case EXPIRED_CERTIFICATE -> certified(fleet, fleet.pki().expired("old", "DNS:*.example.org"));
            case UNTRUSTED_CERTIFICATE ->
                certified(
                        fleet,
                        new Pki(at.directory().resolve("ca" + System.nanoTime())).issue("other", "DNS:*.example.org"));
        };
    }

    private static Runnable after(Runnable begin, Runnable end) {
        begin.run();
        return end;
    }

    private Runnable mood(WatchedFleet watched, Mood mood) {
        MoodyApplication application = watched.application(site, watched.fleet().node(node));
        return after(() -> application.becomes(mood), () -> application.becomes(Mood.WELL));
    }

    private static Runnable frozen(FleetNode at, Daemon daemon) {
        ProcessHandle first = ProcessHandle.of(daemon.pid()).orElseThrow();
        List<String> pids = Stream.concat(Stream.of(first), first.descendants())
                .map(process -> Long.toString(process.pid()))
                .toList();
        Consumer<String> signal =
                name -> pids.forEach(pid -> Pki.Programs.run(at.directory(), "sh", "-c", "kill -" + name + " " + pid));
        return after(() -> signal.accept("STOP"), () -> signal.accept("CONT"));
    }

    private Runnable dropped(Fleet fleet, String packets) {
        return after(
                () -> Commands.iptables(fleet, fleet.node(node), "-A INPUT " + packets + " -j DROP"),
                () -> Commands.iptables(fleet, fleet.node(node), "-D INPUT " + packets + " -j DROP"));
    }

    private static Runnable labelled(FleetNode at, String yaml) {
        return after(() -> at.label("fault", yaml), () -> at.unlabel("fault"));
    }

    private Runnable certified(Fleet fleet, Pki.Issued bad) {
        Consumer<Pki.Issued> show = issued -> fleet.node(node)
                .label(
                        "tls",
                        "tls: {certificates: [{certFile: %s, keyFile: %s}]}"
                                .formatted(issued.certificate(), issued.key()));
        return after(() -> show.accept(bad), () -> show.accept(fleet.certificate()));
    }

    @Override
    public String toString() {
        return kind + " at node " + node + ", visitors of " + site;
    }
}
