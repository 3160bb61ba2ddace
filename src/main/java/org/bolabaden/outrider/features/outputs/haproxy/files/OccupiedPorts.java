package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.process.SocketOwners;

/**
 * Leaves out the ports of tcp services that another program on this machine holds, so that one blocked service does not
 * keep the others from being served. A port at which a program has listened stays out until a forced
 * rendering, since that program may only be restarting. The note in the output remembers it. Not thread-safe.
 */
final class OccupiedPorts {
    private static final String TEMPLATE = "builtin:haproxy-tcp";
    private static final String KEPT = "another program holds it";
    private static final String IN_USE = "it is in use at the moment";

    private final NetworkNamespaceCheck network;
    private final EventSink events;
    // The ports that other programs hold, by service.
    private volatile Map<String, Integer> heldPorts = Map.of();

    OccupiedPorts(NetworkNamespaceCheck network, EventSink events) {
        this.network = network;
        this.events = events;
    }

    TemplateModel leftOut(TemplateModel model, PreviousOutput previous) {
        if (!previous.input().equals(TEMPLATE)) {
            return model;
        }
        Set<BindAddress> haproxyBinds =
                Set.copyOf(BindAddress.parse(previous.file().orElse("")));
        Set<String> notes = previous.force() ? Set.of() : notes(previous);
        TrialPortBinder binder = new TrialPortBinder();
        Map<String, String> held = new TreeMap<>();
        for (ServiceModel service : model.tcp()) {
            if (!service.notBound().isEmpty()) {
                continue;
            }
            if (notes.contains("# Port " + service.port() + " is not bound: " + KEPT + ".")) {
                held.put(service.name(), KEPT);
            } else if (isHeld(service, model.haproxy(), haproxyBinds, binder)) {
                held.put(service.name(), hasListener(service.port()) ? KEPT : IN_USE);
            }
        }
        boolean ours = network.isOurs();
        if (!ours && !held.isEmpty() && !NetworkNamespaceCheck.listensHere(haproxyBinds)) {
            held.clear();
        }
        report(model, held);
        TemplateModel bound = held.isEmpty() ? model : TemplateModel.notBinding(model, held);
        return !ours || canBindHop(model, haproxyBinds, binder) ? bound : TemplateModel.withoutHop(bound);
    }

    /**
     * Returns true if the PROXY hop's port can be bound. If not, discovery reports the missing listener.
     */
    private static boolean canBindHop(TemplateModel model, Set<BindAddress> haproxyBinds, TrialPortBinder binder) {
        String desired = model.hop().bind().isEmpty()
                ? model.maintenance().bind()
                : model.hop().bind();
        return desired.isEmpty()
                || BindAddress.parse("bind " + desired).stream()
                        .allMatch(bind -> haproxyBinds.contains(bind)
                                || binder.fault(bind).isEmpty());
    }

    private static boolean isHeld(
            ServiceModel service, HaproxyModel haproxy, Set<BindAddress> haproxyBinds, TrialPortBinder binder) {
        return haproxy.guardedBinds(service.port()).stream()
                .flatMap(bind -> BindAddress.parse("bind " + bind).stream())
                .map(bind -> binder.fault(bind, haproxyBinds))
                .flatMap(Optional::stream)
                .anyMatch(fault -> fault.startsWith(TrialPortBinder.HELD));
    }

    private static Set<String> notes(PreviousOutput previous) {
        return previous
                .file()
                .or(() -> previous.kept().get().stream().findFirst())
                .filter(text -> text.contains(KEPT))
                .stream()
                .flatMap(String::lines)
                .filter(line -> line.contains(KEPT))
                .collect(Collectors.toSet());
    }

    /** An outgoing connection can have the port too, and does not come back to it. */
    private static boolean hasListener(int port) {
        try {
            return SocketOwners.read(port).isListening();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private void report(TemplateModel model, Map<String, String> held) {
        Map<String, Integer> ports = new TreeMap<>();
        model.tcp().stream()
                .filter(service -> held.containsKey(service.name()))
                .forEach(service -> ports.put(service.name(), service.port()));
        ports.forEach((service, port) -> {
            if (!heldPorts.containsKey(service)) {
                events.emit(Event.warn("port_not_bound")
                        .service(service)
                        .reason(why(port)
                                + "; stop that program and run 'outrider render --force', or give"
                                + " the service another port; the other services are served"));
            }
        });
        heldPorts = ports;
    }

    private static String why(int port) {
        return "port " + port + " is in use by another program on this node";
    }

    /** A cause for each service that the last rendering left out. Any thread may ask. */
    List<Cause> causes() {
        return heldPorts.entrySet().stream()
                .map(held -> Cause.ofService(
                        CauseKind.HELD_PORT,
                        held.getKey(),
                        held.getKey() + " is not served on this node",
                        why(held.getValue())
                                + ", and Outrider does not take the port automatically when that program stops",
                        "Stop that program and run 'outrider render --force', or give the service another port."))
                .toList();
    }
}
