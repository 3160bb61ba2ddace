package org.bolabaden.outrider.fleet.discovery.passthrough;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.ways.EdgeWatcher;
import org.bolabaden.outrider.fleet.traefik.PassedRouters;
import org.bolabaden.outrider.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Worker;

/** Keeps this node's claims, leases and pass-through routers up to date. */
public final class PassThrough implements AutoCloseable {
    private final InstantSource clock;
    private final Runnable changed;
    private final ClaimAges ages;
    private final LeaseKeeper keeper;
    private final PassChecks checks;

    private volatile Optional<OwnNames> local = Optional.empty();
    private volatile List<NameClaim> claims;
    private volatile List<KeptRouter> udp = List.of();
    private volatile List<PassedName> names = List.of();

    // Only the poller's thread uses this field.
    private boolean udpDue;
    // Only the thread that calls follow uses this field.
    private Optional<Planned> last = Optional.empty();

    private record Planned(OwnNames local, List<NameClaim> claims, PassFleet fleet, PassPlan plan) {}

    /**
     * Starts with the state of an earlier process, and changes nothing until Traefik has been read.
     *
     * @param known the last offers of that process
     * @param changed is run when {@link #follow} has something to do
     */
    public PassThrough(
            Path stateDirectory,
            PassedOffers known,
            EdgeWatcher edges,
            Runnable changed,
            EventSink events,
            InstantSource clock) {
        this.clock = clock;
        this.changed = changed;
        this.claims = known.claims();
        this.ages = new ClaimAges(claims);
        this.keeper = new LeaseKeeper(stateDirectory, events);
        this.checks = new PassChecks(keeper.stored().proven(), edges, changed, events);
    }

    /** Takes the names that this node's Traefik claims. Runs on the poller's thread. */
    public void take(OwnNames own) {
        claims = ages.of(own.claims(), clock.instant());
        udpDue = true;
        if (!local.equals(Optional.of(own))) {
            local = Optional.of(own);
            changed.run();
        }
    }

    /**
     * Asks Traefik which version of the pass-through router file it has loaded, and for its UDP routers, each only when
     * needed. Runs on the poller's thread.
     */
    public void ask(TraefikApi api) {
        try {
            if (keeper.awaitsTraefik()) {
                keeper.seen(PassedRouters.mark(api));
                changed.run();
            }
            if (udpDue) {
                udp = local.filter(OwnNames::listensForUdp).isPresent() ? udpRouters(api) : List.of();
                udpDue = false;
            }
        } catch (IOException unanswered) {
            // Ignored: the poller of Traefik's API reports such failures itself, and calls this method again in a
            // second.
        }
    }

    private static List<KeptRouter> udpRouters(TraefikApi api) throws IOException {
        return api.list("udp/routers").stream()
                .map(router -> new KeptRouter(
                        router.path("name").asText(),
                        "UDP",
                        "it is a UDP router, and a datagram has no server name by which another node could pass it on"))
                .toList();
    }

    /**
     * Returns what this node tells its peers about passing through: its TLS server names, and the leases that it
     * requests and grants.
     */
    public PassedOffers offers() {
        return new PassedOffers(checkedClaims(), keeper.stored().leases());
    }

    private List<NameClaim> checkedClaims() {
        Set<Endpoint> down = checks.down();
        return claims.stream()
                .map(claim -> claim.standing() == NameClaim.Standing.SERVING && isDown(claim.name(), down)
                        ? claim.with(NameClaim.Standing.DOWN, claim.since())
                        : claim)
                .toList();
    }

    private boolean isDown(SniName name, Set<Endpoint> down) {
        return local.map(own -> own.containers(name))
                .filter(all -> !all.isEmpty() && down.containsAll(all))
                .isPresent();
    }

    /**
     * Updates this node's pass-through leases and Traefik routers from what the other nodes report. Blocks on disk
     * writes; call it from one thread only.
     */
    public void follow(PassFleet fleet, List<NodeSettings.Template> templates) {
        local.ifPresent(own -> {
            List<NameClaim> now = checkedClaims();
            Planned planned = last.filter(known -> known.local().equals(own)
                            && known.claims().equals(now)
                            && known.fleet().equals(fleet))
                    .orElseGet(() -> new Planned(own, now, fleet, new PassPlan(own, now, fleet)));
            last = Optional.of(planned);
            checks.follow(planned.plan());
            names = keeper.follow(planned.plan(), checks.ways(), templates, clock.instant());
        });
    }

    /**
     * Removes the pass-through routers, as when discovery is switched off. Only the thread that calls {@link #follow}
     * may call this.
     */
    public void withdraw(List<NodeSettings.Template> templates) {
        try {
            PassedRouters.keep(templates, Optional.empty());
        } catch (IOException stays) {
            // Ignored: the next call tries again to remove the router file.
        }
    }

    /**
     * Returns for each TLS server name that is passed through where this node sends its connections, or why it cannot.
     */
    public List<PassedName> names() {
        return names;
    }

    /** This node's routers that are not passed through. */
    public List<KeptRouter> kept() {
        return Stream.concat(local.stream().flatMap(own -> own.kept().stream()), udp.stream())
                .toList();
    }

    /**
     * Returns true if pass-through accounts for that HTTP router: its connections are passed through, or {@link #kept}
     * says why not.
     */
    public boolean hasJudged(String httpRouter) {
        return local.filter(own -> own.hasJudged(httpRouter)).isPresent();
    }

    /** Returns why the file with the pass-through routers cannot be written. */
    public Optional<String> fault() {
        return keeper.fault();
    }

    public Worker worker() {
        return checks.worker();
    }

    @Override
    public void close() {
        checks.worker().close();
    }
}
