package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates.Requester;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * An entry of Docker's list of all containers.
 *
 * @param requester what its labels ask for
 */
public record ListedContainer(String id, boolean runs, Container container, Requester requester) {
    private static final Set<String> OFF = Set.of("false", "f", "0");

    /** Reads the list, the oldest first. It leaves out the one-off containers, which never get a client. */
    static List<ListedContainer> read(JsonNode list, KeyedMemoizer<String, Requester> last) {
        ContainerStates states = ContainerStates.read(list, _ -> MissingNode.getInstance(), _ -> false, last);
        Map<String, JsonNode> byName =
                list.valueStream().collect(Collectors.toMap(ContainerListParser::name, one -> one, (one, _) -> one));
        return states.requesters().all().stream()
                .map(requester ->
                        of(byName.getOrDefault(requester.state().container(), MissingNode.getInstance()), requester))
                .toList();
    }

    private static ListedContainer of(JsonNode listed, Requester requester) {
        return new ListedContainer(
                listed.path("Id").asText(),
                ContainerState.isRunning(listed),
                ContainerListParser.container(listed),
                requester);
    }

    /** Returns Docker's name for it. */
    public String name() {
        return container.place();
    }

    /** Returns true if it has the label that the installer's Traefik demands. */
    public boolean isForTraefik() {
        return container.label("traefik.enable").isPresent() && !isOff("traefik.enable");
    }

    /** Returns false if a label says that it gives Traefik no routers, or shares none. */
    public boolean mayClaim() {
        return !isOff("traefik.enable")
                && !isOff("outrider.enable")
                && !requester.copyPolicy().staysAtHome();
    }

    /** Returns true if both belong to one project, or both say {@code pool}. */
    public boolean sharesWith(ListedContainer other) {
        return requester.project().equals(other.requester.project())
                || requester.copyPolicy().stricter(other.requester.copyPolicy()) == CopyPolicy.POOL;
    }

    private boolean isOff(String label) {
        return container
                .label(label)
                .filter(value -> OFF.contains(value.toLowerCase(Locale.ROOT)))
                .isPresent();
    }
}
