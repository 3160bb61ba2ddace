package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * The states of all containers of this node, the stopped ones included, by what their labels ask for. A name for which
 * no container is found here was removed. Immutable and pure.
 *
 * @param byRequest by the texts of {@link OutriderLabels#requests}
 * @param requesters the same containers, each with its Compose project
 * @param ofOneOffs the requests of the one-off containers, which have no state here
 * @param changes the containers that are coming or going
 */
public record ContainerStates(
        Map<String, ContainerState> byRequest,
        RequesterIndex requesters,
        Set<String> ofOneOffs,
        List<ContainerInTransition> changes,
        ContainerActivity activity) {

    /**
     * One container, and what its labels ask for.
     *
     * @param project its Compose project
     * @param singleRules the rules of its routers, if it has one holder. Of two routers with one rule a node
     *     shares only one
     */
    public record Requester(
            String project,
            Set<String> requests,
            Set<String> singleRules,
            CopyPolicy copyPolicy,

            ContainerState state) {

        /** Parsing the labels costs more than the rest of a listing, so a container's last result is used again. */
        static Requester of(Container container, ContainerState state, KeyedMemoizer<String, Requester> last) {
            Requester known = last.of(container.place(), container, () -> of(container, state));
            return new Requester(known.project(), known.requests(), known.singleRules(), known.copyPolicy(), state);
        }

        static Requester of(Container container, ContainerState state) {
            Stream<LabelDeclaredRouter> routers =
                    OutriderLabels.copies(container).isSingle() ? LabelDeclaredRouter.of(container) : Stream.empty();
            return new Requester(
                    container.project(),
                    OutriderLabels.requests(container).collect(Collectors.toSet()),
                    routers.map(LabelDeclaredRouter::rule)
                            .filter(rule -> rule.contains("Host("))
                            .collect(Collectors.toSet()),
                    OutriderLabels.copies(container),
                    state);
        }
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
        return read(list, details, _ -> false, new KeyedMemoizer<>());
    }

    static ContainerStates read(
            JsonNode list,
            Function<JsonNode, JsonNode> details,
            Predicate<String> stopped,
            KeyedMemoizer<String, Requester> last) {
        last.begin(List.of());
        Map<String, ContainerState> states = new HashMap<>();
        BinaryOperator<ContainerState> deciding = BinaryOperator.minBy(Comparator.comparing(ContainerState::kind));
        Set<String> ofOneOffs = new HashSet<>();
        List<Requester> requesters = new ArrayList<>();
        for (JsonNode listed : list) {
            Container container = ContainerListParser.container(listed);
            if (container.isOneOff()) {
                OutriderLabels.requests(container).forEach(ofOneOffs::add);
            } else if (!listed.path("State").asText().equals("removing")) {
                ContainerState state =
                        ContainerState.of(listed, container, details.apply(listed), stopped.test(container.place()));
                requesters.add(Requester.of(container, state, last));
                requesters.getLast().requests().forEach(request -> states.merge(request, state, deciding));
            }
        }
        return new ContainerStates(states, RequesterIndex.of(requesters), ofOneOffs, List.of(), ContainerActivity.NONE);
    }

    ContainerStates with(List<ContainerInTransition> present) {
        return new ContainerStates(byRequest, requesters, ofOneOffs, present, activity);
    }

    ContainerStates with(ContainerActivity present) {
        return new ContainerStates(byRequest, requesters, ofOneOffs, changes, present);
    }

    /** Returns these states as if Docker still listed the crashed containers that it has removed. */
    public ContainerStates withRemovedCrashes() {
        Map<String, ContainerState> all = new HashMap<>(activity.removedCrashes());
        all.putAll(byRequest);
        return new ContainerStates(all, requesters, ofOneOffs, changes, activity);
    }

    /** Returns true if only one-off containers give this router that host. */
    public boolean isOfOneOff(String router, String host) {
        return ofRouter(router, host).isEmpty()
                && Stream.of(host, "").anyMatch(one -> ofOneOffs.contains(OutriderLabels.request(router, one)));
    }

    /** Returns the state of the application's container that asks for the place. */
    public Optional<ContainerState> of(ClaimedPlace place, ApplicationId application) {
        if (place.isPort()) {
            return ofRequest(requests(place, application).getFirst());
        }
        return deciding(place, application).map(Requester::state);
    }

    /** Of several containers in one state the oldest counts, which had the clients first. */
    private Optional<Requester> deciding(ClaimedPlace place, ApplicationId application) {
        return requestersFor(place, application)
                .filter(one -> place.isPort()
                        || application.project().map(one.project()::equals).orElse(true))
                .min(Comparator.comparing(one -> one.state().kind()));
    }

    /** Returns the application once for each Compose project in which a container runs that asks for the host name. */
    public List<ApplicationId> running(ClaimedPlace place, ApplicationId application) {
        return requestersFor(place, application)
                .filter(one -> one.state().kind() == ContainerState.Kind.RUNS
                        || one.state().kind() == ContainerState.Kind.UNREADY)
                .map(one -> new ApplicationId(application.name(), Optional.of(one.project())))
                .distinct()
                .toList();
    }

    /**
     * Returns true if the application's container is gone on purpose. One that has crashed under {@code --rm} is not.
     */
    public boolean isRemoved(ClaimedPlace place, ApplicationId application) {
        return of(place, application).isEmpty()
                && requests(place, application).stream().noneMatch(activity.removedCrashes()::containsKey);
    }

    private static List<String> requests(ClaimedPlace place, ApplicationId application) {
        String name = application.name();
        return switch (place.kind()) {
            case PORT -> List.of(PublishedPortService.key(RegistrySection.TCP, application, place.detail()));
            case SITE -> List.of(PublishedPortService.key(RegistrySection.HTTP, ApplicationId.of(name), "0"));
            case ROUTE, PASSED -> List.of(OutriderLabels.request(name, place.host()), OutriderLabels.request(name, ""));
        };
    }

    private Stream<Requester> requestersFor(ClaimedPlace place, ApplicationId application) {
        List<String> requests = requests(place, application);
        Stream<String> rules = requesters
                .withAny(requests.stream())
                .flatMap(one -> one.singleRules().stream())
                .filter(rule -> rule.contains("`" + place.host() + "`"));
        return requesters.withAny(Stream.concat(requests.stream(), rules));
    }

    /** Returns the state of the container whose labels give this router, such as {@code shop@docker}, that host. */
    public Optional<ContainerState> ofRouter(String router, String host) {
        return ofRequest(OutriderLabels.request(router, host)).or(() -> ofRequest(OutriderLabels.request(router, "")));
    }

    /** Returns the state of the container whose label of Outrider's has this {@link PublishedPortService#key}. */
    public Optional<ContainerState> ofRequest(String key) {
        return Optional.ofNullable(byRequest.get(key));
    }
}
