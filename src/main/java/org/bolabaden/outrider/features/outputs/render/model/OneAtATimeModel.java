package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OneAtATimeRelay;

/**
 * HAProxy's sections for the long connections of {@code one-at-a-time} names. Traefik's file chooses the node, so none
 * of them changes with the turn.
 *
 * @param self the name of the servers that lead back to this node; empty if no WebSockets do
 * @param own the backends that lead back to this node, by which that path is tested
 * @param webSockets a backend for each route, with a server for each node
 */
@RegisterForReflection(ignoreNested = false)
public record OneAtATimeModel(
        String self, List<HopModel.Backend> own, List<HopModel.Backend> webSockets, List<Passed> passed) {
    /** The model of a node without such names. */
    public static final OneAtATimeModel NONE = new OneAtATimeModel("", List.of(), List.of(), List.of());

    /** The frontend and backend of a {@link OneAtATimeRelay}. */
    public record Passed(String name, List<Link> links) {
        static Passed of(OneAtATimeRelay relay) {
            return new Passed(
                    relay.backend(),
                    relay.links().stream()
                            .map(link -> new Link(
                                    link.node().value(),
                                    link.own(),
                                    link.bind().toString(),
                                    link.entryPoint().toString()))
                            .toList());
        }
    }

    /** A {@link OneAtATimeRelay.Link} as text. */
    public record Link(String node, boolean own, String bind, String address) {}

    /** The client's address in a passthrough connection that comes back to this node. */
    public String returned() {
        return OneAtATimeRelay.RETURNED;
    }
}
