package org.bolabaden.outrider.report.frontdoor;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.render.OutputStatus;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.FrontDoorRules;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.plan.PlanUpdate;
import org.bolabaden.outrider.report.frontdoor.Handshakes.Asked;
import org.bolabaden.outrider.report.overview.Cause;
import org.bolabaden.outrider.report.overview.CauseSource;
import org.bolabaden.outrider.report.overview.Facts;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Worker;
import org.jspecify.annotations.Nullable;

/**
 * Checks once a second, on its own thread, that this node's proxies have a router and a valid certificate for each host
 * name that it should serve. Most rounds use cached results and ask the proxies nothing.
 */
public final class FrontDoorStage implements Stage, CauseSource {
    private static final Duration PACE = Duration.ofSeconds(1);

    private final Inputs inputs;
    private final EventSink events;
    private final Worker worker;
    private final RoutingWatch routing;
    private final Handshakes certificates = new Handshakes();
    private @Nullable Named named;
    private List<Long> certifiedBy = List.of();
    private volatile Map<ServedName, EdgeFault> faults = Map.of();

    /**
     * The inputs of the check that this node's proxies have a router and a valid certificate for each host name.
     *
     * @param haproxyAnswers false while there is no HAProxy to look at
     * @param misrouted receives the hosts whose requests Traefik does not give to their routers
     */
    public record Inputs(
            Supplier<Optional<PlanUpdate>> plan,
            Supplier<List<OutputStatus>> outputs,
            TraefikPoller traefik,
            BooleanSupplier haproxyAnswers,
            Consumer<Set<String>> misrouted) {}

    /** The host names and CA files derived from one plan, cached by the plan's number. */
    private record Named(long plan, List<ServedName> names, List<Path> authorities) {}

    public FrontDoorStage(Inputs inputs, EventSink events) {
        this.inputs = inputs;
        this.events = events;
        this.routing = new RoutingWatch(inputs.traefik().allRouters());
        this.worker = new Worker(
                "front-door",
                Duration.ofMinutes(3),
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("front_door_fault").reason(bug.toString())));
    }

    @Override
    public List<Worker> workers() {
        return List.of(worker);
    }

    private Duration turn() throws InterruptedException {
        Optional<PlanUpdate> update = inputs.plan().get();
        Optional<FrontDoorRules> rules =
                update.flatMap(one -> one.running().settings().healthChecks().frontDoor());
        if (rules.isEmpty()) {
            inputs.misrouted().accept(Set.of());
        }
        publish(rules.isPresent() ? look(update.orElseThrow(), rules.get()) : Map.of());
        return PACE;
    }

    private Map<ServedName, EdgeFault> look(PlanUpdate update, FrontDoorRules rules) throws InterruptedException {
        Configuration running = update.running();
        if (named == null || named.plan() != update.plan().sequence()) {
            named = new Named(
                    update.plan().sequence(),
                    ServedName.of(update.plan(), running.settings().traefik()),
                    ProxyAddresses.authorities(running));
        }
        Named now = named;
        Map<ServedName, EdgeFault> found = new LinkedHashMap<>();
        Optional<TraefikConfig> traefik = inputs.traefik().running();
        Optional<Path> file = liveFile();
        if (traefik.isPresent() && file.isPresent()) {
            found.putAll(routing.look(now.names(), traefik.get(), file.get()));
        }
        inputs.misrouted().accept(found.keySet().stream().map(ServedName::host).collect(Collectors.toSet()));
        List<Long> basis = List.of(now.plan(), routing.lastRead());
        if (rules.certificates() && !(basis.equals(certifiedBy) && certificates.rests())) {
            certifiedBy = basis;
            Map<ServedName, List<Asked>> targets = httpsTargets(now.names(), running, traefik);
            Map<Asked, EdgeFault> refused = certificates.look(
                    targets.values().stream().flatMap(List::stream).collect(Collectors.toSet()), now.authorities());
            targets.forEach((name, asked) -> asked.stream()
                    .filter(refused::containsKey)
                    .forEach(one -> found.putIfAbsent(name, refused.get(one))));
        }
        return found;
    }

    /**
     * Returns Traefik's file unless writing it failed. That failure is reported elsewhere, and explains missing
     * routers.
     */
    private Optional<Path> liveFile() {
        return inputs.outputs().get().stream()
                .filter(output -> output.template().input().equals("builtin:traefik-http"))
                .filter(output ->
                        output.state() == OutputStatus.State.LIVE || output.state() == OutputStatus.State.CHECKING)
                .map(output -> output.template().output())
                .findFirst();
    }

    private Map<ServedName, List<Asked>> httpsTargets(
            List<ServedName> names, Configuration running, Optional<TraefikConfig> traefik) {
        Optional<Endpoint> haproxy = ProxyAddresses.ofHaproxy(running.settings())
                .filter(_ -> inputs.haproxyAnswers().getAsBoolean());
        Map<String, Optional<Endpoint>> entryPoints = new HashMap<>();
        Map<ServedName, List<Asked>> targets = new LinkedHashMap<>();
        for (ServedName name : names) {
            routing.secureEntryPoint(name)
                    .flatMap(entryPoint -> entryPoints.computeIfAbsent(
                            entryPoint,
                            _ -> traefik.map(config -> config.entryPoints().get(entryPoint))
                                    .flatMap(known -> ProxyAddresses.ofTraefik(running, known))))
                    .ifPresent(address -> add(targets, name, new Asked(Facts.TRAEFIK, address, name.host())));
            haproxy.filter(_ -> name.written())
                    .ifPresent(address -> add(targets, name, new Asked(Facts.HAPROXY, address, name.host())));
        }
        return targets;
    }

    private static void add(Map<ServedName, List<Asked>> targets, ServedName name, Asked asked) {
        targets.computeIfAbsent(name, _ -> new ArrayList<>()).add(asked);
    }

    private void publish(Map<ServedName, EdgeFault> next) {
        Map<String, String> before = byService(faults);
        Map<String, String> after = byService(next);
        faults = next;
        after.forEach((service, why) -> {
            if (!before.containsKey(service)) {
                events.emit(Event.warn("front_door_failed").service(service).reason(why));
            }
        });
        before.keySet().stream()
                .filter(service -> !after.containsKey(service))
                .forEach(service -> events.emit(Event.info("front_door_recovered")
                        .service(service)
                        .reason("this node's edge no longer shows that fault")));
    }

    private static Map<String, String> byService(Map<ServedName, EdgeFault> faults) {
        Map<String, String> reasons = new LinkedHashMap<>();
        faults.forEach((name, fault) -> reasons.putIfAbsent(
                name.service(), fault.titleFor(List.of(name.host())) + ": " + fault.why() + ". " + fault.next()));
        return reasons;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return EdgeFault.causes(faults, now);
    }
}
