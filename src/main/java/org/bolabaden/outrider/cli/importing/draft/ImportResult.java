package org.bolabaden.outrider.cli.importing.draft;

import java.util.List;
import java.util.Set;

/** One result of an import: a service for services.yaml, or the reason why a container or router gets none. */
public sealed interface ImportResult permits ImportedServiceDraft, ImportResult.ByPort, ImportResult.LeftOut {
    /** The name of the container or router, and where it was found. */
    String from();

    /**
     * A container that clients reach by port.
     *
     * @param published the port at which the container is reached on its node
     * @param closedBy the settings that may have kept a client out and are not converted
     */
    record ByPort(String from, String name, int published, String backend, List<String> closedBy)
            implements ImportResult {}

    /**
     * A container or router that is left out of services.yaml.
     *
     * @param protectedHosts the hosts at which it kept some clients out; their other services would get its requests
     */
    record LeftOut(String from, String reason, Set<String> protectedHosts) implements ImportResult {
        public LeftOut(String from, String reason) {
            this(from, reason, Set.of());
        }
    }
}
