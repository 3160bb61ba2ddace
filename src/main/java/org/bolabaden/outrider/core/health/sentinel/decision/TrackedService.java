package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * A service whose primary is tracked, with the Sentinels that report on it.
 *
 * @param master the master's name among the Sentinels
 * @param sentinels the Sentinels' addresses, as configured
 * @param listed the service's backends, by their address
 * @param isolation how long the present primary stays while no majority is heard; empty means forever
 * @param ownHosts the hosts of the backends that run on this node
 */
public record TrackedService(
        ServiceName service,
        String master,
        List<Endpoint> sentinels,
        Map<Endpoint, BackendId> listed,
        Optional<Duration> isolation,
        Set<String> ownHosts) {
    public TrackedService {
        sentinels = List.copyOf(sentinels);
        listed = Map.copyOf(listed);
    }

    public TrackedService(
            ServiceName service,
            String master,
            List<Endpoint> sentinels,
            Map<Endpoint, BackendId> listed,
            Optional<Duration> isolation) {
        this(service, master, sentinels, listed, isolation, Set.of());
    }

    public static TrackedService of(SinglePrimaryService service, SentinelSettings settings) {
        return new TrackedService(
                service.service(),
                settings.master(),
                settings.sentinels(),
                service.listed(),
                settings.isolation(),
                service.ownHosts());
    }

    /** Returns true if the event is about this master, or about the Sentinel itself. */
    public boolean concerns(SentinelEvent event) {
        return !(event instanceof SentinelEvent.OfMaster own) || own.master().equals(master);
    }

    /** Returns the view with the primary's address spelled as in the registry, if it is a listed backend. */
    public SentinelMasterReply canonical(SentinelMasterReply reply, HostResolver resolver) {
        return new SentinelMasterReply(
                resolver.canonical(reply.address(), listed.keySet()), reply.epoch(), reply.flags());
    }

    /** Returns the event with the addresses of listed backends spelled as in the registry. */
    public SentinelEvent canonical(SentinelEvent event, HostResolver resolver) {
        return switch (event) {
            case SentinelEvent.SelectedReplica chosen ->
                new SentinelEvent.SelectedReplica(
                        chosen.master(), resolver.canonical(chosen.replica(), listed.keySet()));
            case SentinelEvent.SwitchMaster switched ->
                new SentinelEvent.SwitchMaster(
                        switched.master(),
                        resolver.canonical(switched.from(), listed.keySet()),
                        resolver.canonical(switched.to(), listed.keySet()));
            default -> event;
        };
    }
}
