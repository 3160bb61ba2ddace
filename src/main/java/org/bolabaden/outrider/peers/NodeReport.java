package org.bolabaden.outrider.peers;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.certificates.CertificateReport;
import org.bolabaden.outrider.discovery.NodeOffers;
import org.bolabaden.outrider.docker.PublishedService;
import org.bolabaden.outrider.drain.DrainId;
import org.bolabaden.outrider.drain.LocalDrains;
import org.bolabaden.outrider.drain.RemainingSessions;
import org.bolabaden.outrider.health.BackendHealth;
import org.bolabaden.outrider.health.Verdict;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Edition;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Registry;

/**
 * What one sidecar tells the others of itself. Immutable.
 *
 * @param node which
 * @param software the version of Outrider
 * @param registry the version of the registry that it serves
 * @param loaded since when it serves that one
 * @param isolated why it seems to be cut off from all others; empty: it does not
 * @param backends how many it checks
 * @param notUp those of them that it does not judge up
 * @param drains what operators said there
 * @param left what is left there of each drain that is in force there, whoever made it
 * @param sees whether it reaches each of its peers
 * @param offers what its Traefik has for the others; empty: it does not tell
 * @param containers what others reach at ports that its containers publish
 * @param deadProxies why each of its proxies that it holds for dead is, by name
 * @param vouched the keys of its routes whose containers it watches and finds well
 * @param certificates the certificates that it holds; empty: it has no {@code certificates:}
 * @param edition the registry that it offers to its peers; empty: its distribution.yaml has not {@code method: peers}
 */
public record NodeReport(
        NodeName node,
        String software,
        String registry,
        Instant loaded,
        Optional<String> isolated,
        int backends,
        Map<BackendId, Verdict.Status> notUp,
        LocalDrains drains,
        Map<DrainId, RemainingSessions> left,
        Map<NodeName, Boolean> sees,
        Optional<NodeOffers> offers,
        List<PublishedService> containers,
        Map<String, String> deadProxies,
        Set<String> vouched,
        Optional<CertificateReport> certificates,
        Optional<Edition> edition) {
    public NodeReport {
        containers = List.copyOf(containers);
        notUp = Map.copyOf(notUp);
        left = Map.copyOf(left);
        sees = Map.copyOf(sees);
    }

    /** One that tells nothing of its Traefik. */
    public NodeReport(
            NodeName node,
            String software,
            String registry,
            Instant loaded,
            Optional<String> isolated,
            int backends,
            Map<BackendId, Verdict.Status> notUp,
            LocalDrains drains,
            Map<DrainId, RemainingSessions> left,
            Map<NodeName, Boolean> sees) {
        this(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                Optional.empty(),
                List.of(),
                Map.of(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Whether it goes by that registry: by another one it may not know a backend at all. Of what labels brought it may not have
     * heard yet, or never will; then the number differs.
     */
    boolean isOf(Registry other) {
        return registry.equals(other.files())
                && (!other.isDiscovered() || backends == other.backends().size());
    }

    /** The same, with what its Traefik and its containers have for the others, and the proxies that are dead. */
    public NodeReport offering(Optional<NodeOffers> now, List<PublishedService> published, Map<String, String> dead) {
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                now,
                published,
                dead,
                vouched,
                certificates,
                edition);
    }

    /** The same, with the certificates that it holds. */
    public NodeReport holding(Optional<CertificateReport> held) {
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                offers,
                containers,
                deadProxies,
                vouched,
                held,
                edition);
    }

    /** The same, with the edition of the registry that it offers. */
    public NodeReport publishing(Optional<Edition> offered) {
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                offers,
                containers,
                deadProxies,
                vouched,
                certificates,
                offered);
    }

    /** The same, with the routes that it vouches for. */
    public NodeReport vouching(Set<String> routes) {
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                offers,
                containers,
                deadProxies,
                routes,
                certificates,
                edition);
    }

    /**
     * What a node says of itself.
     *
     * @param loaded since when it serves that registry
     * @param health what it judges; a backend of which nothing is judged yet is unverified
     */
    public static NodeReport of(
            NodeName node,
            String software,
            Registry registry,
            Instant loaded,
            Optional<String> isolated,
            Map<BackendId, BackendHealth> health,
            LocalDrains drains,
            Map<DrainId, RemainingSessions> left,
            Peers fleet) {
        Map<BackendId, Verdict.Status> notUp = new HashMap<>();
        registry.backends().forEach(backend -> {
            BackendHealth known = health.get(backend.id());
            if (known == null) {
                notUp.put(backend.id(), Verdict.Status.UNVERIFIED);
            } else if (!known.verdict().up()) {
                notUp.put(backend.id(), known.verdict().status());
            }
        });
        Map<NodeName, Boolean> sees = new HashMap<>();
        fleet.members().stream()
                .filter(member -> member.contact() != Peer.Contact.UNKNOWN)
                .forEach(member -> sees.put(
                        member.node(), member.up() && member.heardOnlyBy().isEmpty()));
        return new NodeReport(
                node,
                software,
                registry.files(),
                loaded,
                isolated,
                registry.backends().size(),
                notUp,
                drains,
                left,
                sees);
    }

    /**
     * The same, as it is worth telling many: of the backends that this node observes alone, without what the store shows by
     * itself, and with sessions in round numbers, so that it changes seldom.
     */
    public NodeReport forMany(CheckAssignment duties) {
        Map<BackendId, Verdict.Status> observed = new HashMap<>(notUp);
        observed.keySet().removeIf(backend -> !duties.observes(backend));
        Map<DrainId, RemainingSessions> rounded = new HashMap<>();
        left.forEach((drain, one) -> rounded.put(drain, one.rounded()));
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                observed,
                drains,
                rounded,
                Map.of(),
                offers,
                containers,
                deadProxies,
                vouched,
                certificates,
                edition);
    }

    /**
     * The same, with the ends of its drains by this node's clock.
     *
     * @param earlier what this method made of the node's last report
     */
    NodeReport heardAt(Instant now, Optional<NodeReport> earlier) {
        return with(drains.heardAt(now, earlier.map(NodeReport::drains).orElse(LocalDrains.NONE)));
    }

    /** The same as it is passed on: with the time by which the ends of its drains go here. */
    public NodeReport toldAt(Instant now) {
        return with(drains.toldAt(now));
    }

    private NodeReport with(LocalDrains other) {
        return new NodeReport(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                other,
                left,
                sees,
                offers,
                containers,
                deadProxies,
                vouched,
                certificates,
                edition);
    }

    /** The same, of the node by the name that is known here. */
    NodeReport of(NodeName known) {
        return new NodeReport(
                known,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                offers,
                containers,
                deadProxies,
                vouched,
                certificates,
                edition);
    }
}
