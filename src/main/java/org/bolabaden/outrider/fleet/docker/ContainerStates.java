package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.fleet.holder.ApplicationId;
import org.bolabaden.outrider.fleet.holder.Place;

/**
 * The states of all containers of this node, the stopped ones included, by what their labels ask for. A name for which no container
 * is found here was removed. Immutable and pure.
 *
 * @param byRequest by the texts of {@link OutriderLabels#requests}
 * @param ofOneOffs the requests of the one-off containers, which have no state here
 * @param changes the containers that are coming or going
 */
public record ContainerStates(
        Map<String, ContainerState> byRequest,
        Set<String> ofOneOffs,
        List<ContainerChange> changes,
        ContainerNews news) {
    /** Creates the states of one list alone. */
    public ContainerStates(
            Map<String, ContainerState> byRequest, Set<String> ofOneOffs, List<ContainerChange> changes) {
        this(byRequest, ofOneOffs, changes, ContainerNews.NONE);
    }

    public ContainerStates {
        byRequest = Map.copyOf(byRequest);
        ofOneOffs = Set.copyOf(ofOneOffs);
    }

    /**
     * Reads Docker's list of all containers, which has the newest first.
     *
     * @param details gives {@code State} of {@code docker inspect} for an entry, or a missing node
     */
    public static ContainerStates read(JsonNode list, Function<JsonNode, JsonNode> details) {
        return read(list, details, _ -> false);
    }

    static ContainerStates read(JsonNode list, Function<JsonNode, JsonNode> details, Predicate<String> stopped) {
        Map<String, ContainerState> states = new HashMap<>();
        BinaryOperator<ContainerState> deciding = BinaryOperator.minBy(Comparator.comparing(ContainerState::kind));
        Set<String> ofOneOffs = new HashSet<>();
        for (JsonNode listed : list) {
            Container container = RunningContainers.container(listed);
            if (container.isOneOff()) {
                OutriderLabels.requests(container).forEach(ofOneOffs::add);
            } else if (!listed.path("State").asText().equals("removing")) {
                ContainerState state =
                        ContainerState.of(listed, container, details.apply(listed), stopped.test(container.place()));
                OutriderLabels.requests(container).forEach(request -> states.merge(request, state, deciding));
            }
        }
        return new ContainerStates(states, ofOneOffs, List.of());
    }

    ContainerStates with(List<ContainerChange> present) {
        return new ContainerStates(byRequest, ofOneOffs, present, news);
    }

    ContainerStates with(ContainerNews present) {
        return new ContainerStates(byRequest, ofOneOffs, changes, present);
    }

    /** Returns these states as if Docker still listed the crashed containers that it has removed. */
    public ContainerStates withRemovedCrashes() {
        Map<String, ContainerState> all = new HashMap<>(news.removedCrashes());
        all.putAll(byRequest);
        return new ContainerStates(all, ofOneOffs, changes, news);
    }

    /** Returns true if only one-off containers give this router that host. */
    public boolean isOfOneOff(String router, String host) {
        return ofRouter(router, host).isEmpty()
                && Stream.of(host, "").anyMatch(one -> ofOneOffs.contains(OutriderLabels.request(router, one)));
    }

    /** Returns the state of the application's container that asks for the place. */
    public Optional<ContainerState> of(Place place, ApplicationId application) {
        if (!place.isByOwnLabel()) {
            return ofRouter(application.name(), place.host());
        }
        return ofRequest(
                place.isPort()
                        ? PublishedService.key(Section.TCP, application, place.detail())
                        : PublishedService.key(Section.HTTP, application, "0"));
    }

    /** Returns the state of the container whose labels give this router, such as {@code shop@docker}, that host. */
    public Optional<ContainerState> ofRouter(String router, String host) {
        return ofRequest(OutriderLabels.request(router, host)).or(() -> ofRequest(OutriderLabels.request(router, "")));
    }

    /** Returns the state of the container whose label of Outrider's has this {@link PublishedService#key}. */
    public Optional<ContainerState> ofRequest(String key) {
        return Optional.ofNullable(byRequest.get(key));
    }
}
