package org.bolabaden.outrider.core.haproxy.sync;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;

/** Warns the operator where HAProxy differs from the plan: of a missing backend once, and of each drift. */
final class HaproxyWarnings {
    // A reload with an old file changes all settings at once, so the log names this many and counts the rest.
    private static final int NAMED_DRIFTS = 20;

    private final EventSink events;
    private final Map<ServiceName, Long> missingSince = new HashMap<>();
    private final Faults faults;

    HaproxyWarnings(EventSink events) {
        this.events = events;
        this.faults = new Faults(events);
    }

    /**
     * Reports tcp services that HAProxy lacks.
     *
     * @param delivered the number of the last plan whose files are written and live, or cannot be: a backend that is
     *     missing before may be about to come with them
     */
    void observe(Plan plan, ServiceToHaproxyMapping mapping, long delivered) {
        missingSince.keySet().retainAll(plan.services().keySet());
        List<Fault> missing = new ArrayList<>();
        for (ServicePlan service : plan.services().values()) {
            ServiceName name = service.service().name();
            if (mapping.backends().containsKey(name) || service.service().isFollowed()) {
                missingSince.remove(name);
            } else if (service.service().section() == RegistrySection.TCP
                    && missingSince.computeIfAbsent(name, first -> plan.sequence()) <= delivered) {
                missing.add(Fault.of(Event.warn("haproxy_backend_missing")
                        .service(name)
                        .reason("HAProxy has no backend for the tcp service " + name
                                + "; add a backend of that name, or be_" + name + ", to haproxy.cfg")));
            }
        }
        faults.set(missing);
    }

    void drift(List<RuntimeApiCommand> drifted, DesiredState desired, ActualState actual) {
        Map<ServerRef, DesiredState.Server> servers = desired.byRef();
        drifted.stream().limit(NAMED_DRIFTS).forEach(command -> {
            ServerRef server = command.server();
            Event event =
                    Event.warn("haproxy_drift").reason(server + " was changed outside Outrider; reverting the change");
            events.emit(server.in(
                    changed(event, command, actual.server(server)),
                    Optional.ofNullable(servers.get(server)).map(DesiredState.Server::backend)));
        });
        if (drifted.size() > NAMED_DRIFTS) {
            events.emit(Event.warn("haproxy_drift").reason((drifted.size() - NAMED_DRIFTS) + " more settings drifted"));
        }
    }

    /** Adds to the event the value that was found in HAProxy and the value that is planned. */
    private static Event changed(Event event, RuntimeApiCommand command, Optional<ServerState> found) {
        String admin = found.map(now -> now.admin().word()).orElse("");
        String weight = "weight " + found.map(ServerState::weight).orElse(0);
        String address = found.flatMap(ServerState::address)
                        .map(InetAddress::getHostAddress)
                        .orElse("unresolved") + ":"
                + found.map(ServerState::port).orElse(0);
        List<String> fromTo = switch (command) {
            case RuntimeApiCommand.SetState set -> List.of(admin, set.admin().word());
            case RuntimeApiCommand.SetWeight set -> List.of(weight, "weight " + set.weight());
            case RuntimeApiCommand.SetFullWeight set -> List.of(weight, set.full() ? "weight 100%" : "weight 0%");
            case RuntimeApiCommand.SetAddress set ->
                List.of(address, set.address().getHostAddress() + ":" + set.port());
            case RuntimeApiCommand.EnableHealth _ -> List.of("check off", "check on");
            case RuntimeApiCommand.DisableHealth _ -> List.of("check on", "check off");
            case RuntimeApiCommand.EnableAgent _ -> List.of("agent-check off", "agent-check on");

            case RuntimeApiCommand.DeleteServer _ -> List.of("present", "absent");
            default -> List.of("absent", "present");
        };
        return event.change(found.isEmpty() ? "absent" : fromTo.getFirst(), fromTo.getLast());
    }
}
