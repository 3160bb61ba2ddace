package org.bolabaden.outrider.fleet.ownership;

import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/**
 * Copies on several nodes that share the clients of a name, although neither a label nor services.yaml asks for that.
 *
 * @param name the host name, or the name of a tcp service
 */
public record UndeclaredPool(ServiceName service, String name, List<NodeName> nodes, Labels labels) {
    /** The labels that made the pool. Each kind has its own way to say what the copies are. */
    public enum Labels {
        OF_TRAEFIK("If the copies have data of their own, label them outrider.copies=single, one-at-a-time or"
                + " this-node-only; if they are stateless, outrider.copies=pool. Without"
                + " discovery.docker, set the header "
                + CopyPolicy.HEADER + " by a middleware."),
        OF_OUTRIDER(
                "Label databases outrider.copies=single, and copies without data outrider.copies=pool. Give two different applications different project names and ports.");

        private final String remedy;

        Labels(String remedy) {
            this.remedy = remedy;
        }
    }

    /** Says which copies share whose clients. */
    public String description() {
        return "the copies on " + nodes.stream().map(NodeName::value).collect(Collectors.joining(", "))
                + " share the traffic of " + name;
    }

    public String remedy() {
        return labels.remedy;
    }
}
