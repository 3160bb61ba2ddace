package org.bolabaden.outrider.registry;

import java.util.List;
import java.util.Optional;

/**
 * How a host name is served that containers' labels bring: an entry of services.yaml without {@code backends}.
 *
 * @param balance how new requests are spread over its nodes
 * @param check what is asked of the application through each node's Traefik; empty: anything, as long as it answers
 * @param maintenance when trouble with it is expected
 * @param nodes the only ones whose containers serve it, whatever their labels call them; empty: any
 */
public record ServedHost(
        Balance balance, Optional<Check.Http> check, List<MaintenanceWindow> maintenance, List<NodeName> nodes) {
    /** One that services.yaml says nothing of. */
    public static final ServedHost STANDARD =
            new ServedHost(Balance.ROUNDROBIN, Optional.empty(), List.of(), List.of());

    public ServedHost {
        maintenance = List.copyOf(maintenance);
        nodes = List.copyOf(nodes);
    }
}
