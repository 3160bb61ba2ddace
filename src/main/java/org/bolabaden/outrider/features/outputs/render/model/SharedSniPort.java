package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A port at which HAProxy tells tcp services apart by the name that a client asks for in TLS.
 *
 * @param services the services at that port; one of them may have no name, and gets all other connections
 */
@RegisterForReflection
public record SharedSniPort(int port, List<ServiceModel> services) {
    /** Finds the shared ports of the tcp services, by port number. */
    static Map<Integer, SharedSniPort> of(List<ServiceModel> tcp) {
        Map<Integer, SharedSniPort> shared = new TreeMap<>();
        tcp.stream().collect(Collectors.groupingBy(ServiceModel::port)).forEach((port, services) -> {
            if (services.stream().anyMatch(service -> !service.site().claims().isEmpty())) {
                shared.put(port, new SharedSniPort(port, services));
            }
        });
        return shared;
    }

    public List<HaproxyRoute> routes() {
        return HaproxyRoute.of(services).toList();
    }

    /** The service that gets the connections which match no name; null if they are closed. */
    public @Nullable ServiceModel rest() {
        return services.stream()
                .filter(service -> service.site().claims().isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Why HAProxy does not bind the port on this node; empty if it does. */
    public String notBound() {
        return services.stream()
                .map(ServiceModel::notBound)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .orElse("");
    }
}
