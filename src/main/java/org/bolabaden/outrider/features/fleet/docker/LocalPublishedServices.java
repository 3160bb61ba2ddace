package org.bolabaden.outrider.features.fleet.docker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The services that this node's containers publish by Outrider's own labels, by one list of Docker's.
 *
 * @param published the containers that the other nodes reach at published ports
 * @param notReached the containers that they cannot reach, with the reasons
 * @param routers what labels say about copies of Traefik's routers, by the keys of {@link CopySettingScope}
 * @param running all containers that run, with or without such labels
 * @param states what Docker says of the containers, the stopped ones included; empty if only the running ones are known
 */
public record LocalPublishedServices(
        List<PublishedPortService> published,
        List<NotReached> notReached,
        Map<String, CopyPolicy> routers,
        List<Container> running,
        Optional<ContainerStates> states) {

    /**
     * A container whose label gives no working service, and the reason.
     *
     * @param toPublish the container's port that has to be published, or published at another port; empty for any other
     *     fault
     */
    public record NotReached(String container, String label, String reason, OptionalInt toPublish) {
        /** Creates a fault that no published port fixes. */
        public NotReached(String container, String label, String reason) {
            this(container, label, reason, OptionalInt.empty());
        }

        /**
         * Returns the fault for the overview. A label that asks for a name or a port in vain is an outage.
         *
         * @param address the address at which the other nodes reach that node
         */
        public SiteRequestPathFault fault(NodeName node, Optional<String> address) {
            Optional<String> host = Optional.of(label)
                    .filter(text -> text.startsWith("outrider.http="))
                    .map(text -> text.replaceAll("^[^=]*=|:.*", "").strip().toLowerCase(Locale.ROOT))
                    .filter(HostName::isValid);
            return new SiteRequestPathFault(
                    host.orElse(container),
                    new RequestPathStepFault(
                            RequestPathStep.OWNER_ROUTER,
                            "own_label",
                            toPublish.isPresent()
                                    ? "no published port that the nodes can use"
                                    : "a label that Outrider cannot use",
                            label + " of " + container + " on " + node + ": " + reason,
                            toPublish.isPresent()
                                    ? "Write " + ComposePortsLine.suggested(address, toPublish.getAsInt())
                                            + " into its Compose file, and run 'docker compose up -d'. Docker publishes"
                                            + " no ports of a container whose networks are all internal."
                                    : "Correct the label or the published port, and recreate the container.",
                            label.contains("=")));
        }
    }

    public LocalPublishedServices {
        published = List.copyOf(published);
        notReached = List.copyOf(notReached);
        routers = Map.copyOf(routers);
        running = List.copyOf(running);
    }

    /** Creates the services of containers of which nothing else is known. */
    public LocalPublishedServices(
            List<PublishedPortService> published, List<NotReached> notReached, Map<String, CopyPolicy> routers) {
        this(published, notReached, routers, List.of());
    }

    /** Creates what the running containers alone tell. */
    public LocalPublishedServices(
            List<PublishedPortService> published,
            List<NotReached> notReached,
            Map<String, CopyPolicy> routers,
            List<Container> running) {
        this(published, notReached, routers, running, Optional.empty());
    }

    /** Returns a copy with the states of all containers. */
    public LocalPublishedServices with(ContainerStates all) {
        return new LocalPublishedServices(published, notReached, routers, running, Optional.of(all));
    }

    /** Returns a copy without the private TCP services whose port Docker would publish to the internet. */
    public LocalPublishedServices onPublicNode() {
        List<PublishedPortService> kept = new ArrayList<>(published);
        List<NotReached> refused = new ArrayList<>(notReached);
        for (Container container : running) {
            OutriderLabels.openToStrangers(container).forEach((key, fault) -> {
                if (kept.removeIf(service -> service.key().equals(key))) {
                    refused.add(fault);
                }
            });
        }
        return kept.size() == published.size()
                ? this
                : new LocalPublishedServices(kept, refused, routers, running, states);
    }

    public ContainerActivity activity() {
        return states.map(ContainerStates::activity).orElse(ContainerActivity.NONE);
    }

    /**
     * Returns the published services, but for those of other projects at a site that its holder's project publishes
     * too. Peers could not tell them apart, so the strictest label counts for all.
     */
    public List<PublishedPortService> publishedFor(Function<ClaimedPlace, Optional<String>> holder) {
        Map<ClaimedPlace, List<PublishedPortService>> byPlace =
                published.stream().collect(Collectors.groupingBy(PublishedPortService::place));
        List<PublishedPortService> all = new ArrayList<>();
        for (PublishedPortService one : published) {
            List<PublishedPortService> rivals = byPlace.getOrDefault(one.place(), List.of());
            if (one.place().isPort() || rivals.size() == 1) {
                all.add(one);
            } else if (holder.apply(one.place())
                    .map(project -> mayServe(one, project))
                    .orElse(true)) {
                all.add(one.with(CopyPolicy.strictest(rivals.stream().map(PublishedPortService::copyPolicy))));
            }
        }
        return all;
    }

    private boolean mayServe(PublishedPortService site, String holder) {
        List<Container> ofHolder =
                running.stream().filter(one -> one.project().equals(holder)).toList();
        List<PublishedPortService> own = OutriderLabels.read(ofHolder).published();
        return own.contains(site) || own.stream().noneMatch(one -> one.place().equals(site.place()));
    }
}
