package org.bolabaden.outrider.simulation.routing;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The files that Outrider has written for a node's proxies, at one moment. Immutable.
 *
 * @param passed the routers in outrider-passed.yaml; empty if there is no such file
 * @param passedFile the text of that file, as Traefik reads it
 */
record ProxyDirectory(Optional<PassthroughRouters> passed, TraefikConfig passedFile, Rendered rendered) {

    static final ProxyDirectory EMPTY = new ProxyDirectory(
            Optional.empty(),
            TraefikConfig.EMPTY,
            new Rendered(TraefikConfig.EMPTY, HopModel.NONE, List.of(), List.of()));

    /**
     * The rendered files of one plan. Values stand for HAProxy's file.
     *
     * @param traefik Traefik's file, as Traefik reads it
     * @param ready the servers that HAProxy may use for {@link Image#PORT}
     * @param seen the node's containers at the reading of Traefik from which the plan was made
     */
    record Rendered(TraefikConfig traefik, HopModel hop, List<Endpoint> ready, List<Instance> seen) {}

    ProxyDirectory with(Optional<PassthroughRouters> routers) {
        TraefikConfig read = routers.map(
                        file -> FileConfigParser.read(file.file().fileName(), file.text()))
                .orElse(TraefikConfig.EMPTY);
        return new ProxyDirectory(routers, read, rendered);
    }

    ProxyDirectory with(Rendered next) {
        return new ProxyDirectory(passed, passedFile, next);
    }

    /** Returns Traefik's whole configuration with these files. */
    TraefikConfig beside(TraefikConfig labels) {
        return labels.with(passedFile).with(rendered.traefik());
    }

    /** Returns the node to which the connections for {@link Image#HOST} are passed, by its address. */
    Optional<String> passesTo() {
        return passed.stream()
                .flatMap(routers -> routers.tcp().stream())
                .flatMap(router -> router.owner().stream())
                .map(Endpoint::host)
                .findFirst();
    }
}
