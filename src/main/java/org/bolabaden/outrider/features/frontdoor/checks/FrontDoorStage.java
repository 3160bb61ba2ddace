package org.bolabaden.outrider.features.frontdoor.checks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.FrontDoorSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.features.certificates.served.PresentedCertificateChain;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.certificates.served.ProxyListenAddresses;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.frontdoor.checks.ProxyCertificateMonitor.HttpsName;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.jspecify.annotations.Nullable;

/**
 * Checks on its own thread that this node's proxies have a router and a valid certificate for each host
 * name that it should serve. The same thread runs the {@link ProxyCertificateMonitor} for its other readers. Most
 * iterations use cached results and ask the proxies nothing.
 */
public final class FrontDoorStage implements Stage {
    private static final Duration PACE = Duration.ofSeconds(1);

    private final Inputs inputs;

    private final PeriodicWorker worker;
    private final TraefikRoutingMonitor routing;
    private final RequestPathMonitor paths;
    private final FailingSiteReporter failing;
    private final ProxyCertificateInventory inventory;
    private final TlsHandshakeProber handshakes;
    private final ProxyCertificateMonitor certificates;
    private final MemoizedResult<List<HttpsName>> https = new MemoizedResult<>();
    private final Faults failingServices;
    private final LocalIpAddresses ownAddresses = new LocalIpAddresses();
    private @Nullable Named named;
    private volatile List<SiteRequestPathFault> faults = List.of();

    /**
     * The inputs of the check that this node's proxies have a router and a valid certificate for each host name.
     *
     * @param haproxyAnswers false while there is no HAProxy to look at
     * @param misrouted receives the hosts whose requests Traefik does not give to their routers
     * @param labels supplies the faults of this node's labels, which get the same events
     */
    public record Inputs(
            Supplier<Optional<PlanToApply>> plan,
            Supplier<List<OutputStatus>> outputs,
            TraefikPoller traefik,
            BooleanSupplier haproxyAnswers,
            Consumer<Set<String>> misrouted,
            Supplier<List<SiteRequestPathFault>> labels,
            MissingDnsRecordCheck lookups) {}

    /** The host names and CA files derived from one plan, cached by the plan's number. */
    private record Named(
            long plan,
            List<ServedHostName> names,
            List<Path> caFiles,
            Set<String> lookedUp,
            DnsLookupTurn iterate,
            Set<String> passthrough) {}

    public FrontDoorStage(
            Inputs inputs,
            ProxyCertificateInventory inventory,
            HealthRecheckOnCertificateChange.Inputs backends,
            RequestPathMonitor.Inputs pathInputs,
            EventSink events) {
        this.inputs = inputs;
        this.failingServices = new Faults(events);
        this.failing = new FailingSiteReporter(events);
        this.routing = new TraefikRoutingMonitor(
                inputs.traefik().allRouters(), inputs.traefik().rateLimiter());
        this.inventory = inventory;
        this.handshakes = new TlsHandshakeProber(
                target -> PresentedCertificateChain.at(target.address(), target.host()),
                inputs.traefik().rateLimiter(),
                System::nanoTime);
        this.certificates =
                new ProxyCertificateMonitor(handshakes, inventory, new HealthRecheckOnCertificateChange(backends));
        this.worker = new PeriodicWorker(
                "front-door",
                Duration.ofMinutes(3),
                PACE,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("front_door_fault").reason(bug.toString())));
        this.paths = new RequestPathMonitor(pathInputs, inputs.traefik().rateLimiter(), worker::wake);
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    @Override
    public void configure(Configuration running) {
        inventory.configure(running);
        worker.wake();
    }

    private Duration iterate() throws InterruptedException {
        ownAddresses.refresh();
        Optional<PlanToApply> update = inputs.plan().get();
        Optional<FrontDoorSettings> rules =
                update.flatMap(plan -> plan.running().settings().healthChecks().frontDoor());
        publish(rules.isPresent() ? check(update.orElseThrow(), rules.get()) : checkWithoutNames());
        update.ifPresent(now -> paths.check(
                now,
                inputs.traefik().fault().isEmpty() ? inputs.traefik().running() : Optional.empty(),
                routing.outcomes(),
                routing.passthroughLoaded()));
        update.ifPresent(now -> failing.follow(paths.observations(true), paths.behindSilentHaproxy(), now.plan()));
        if (faults.isEmpty()
                && routing.isAtRest()
                && certificates.isAtRest()
                && paths.isAtRest()
                && inputs.lookups().areAtRest()) {
            worker.mayRest(Collections.min(
                    List.of(handshakes.untilSample(), inputs.lookups().untilRecheck())));
        }
        return handshakes.pause(PACE);
    }

    /**
     * Judges no name, as before the first plan or with the check switched off. The certificate monitor has other
     * readers too.
     */
    private Map<ServedHostName, RequestPathStepFault> checkWithoutNames() {
        inputs.misrouted().accept(Set.of());
        inputs.lookups().follow(Set.of());
        return certificates.check(List.of(), List.of());
    }

    private Map<ServedHostName, RequestPathStepFault> check(PlanToApply update, FrontDoorSettings rules)
            throws InterruptedException {
        Named now = named(update);
        inputs.lookups().takeTurn(now.iterate());
        inputs.lookups().follow(now.lookedUp());
        Map<ServedHostName, RequestPathStepFault> found = new LinkedHashMap<>();
        Optional<TraefikConfig> traefik = inputs.traefik().running();
        Optional<Path> file = liveFile();
        if (traefik.isPresent() && file.isPresent()) {
            found.putAll(routing.check(now.names(), now.passthrough(), traefik.get(), file.get()));
        } else if (traefik.isPresent()) {
            // The routers are still evidence, but the remedies for a built-in template's file would mislead.
            routing.check(
                    now.names(),
                    now.passthrough(),
                    traefik.get(),
                    anyFile(update.running().settings()));
        }
        inputs.misrouted()
                .accept(found.keySet().stream().map(ServedHostName::shown).collect(Collectors.toSet()));
        List<HttpsName> names = rules.certificates() ? httpsNames(now, update.running(), traefik) : List.of();
        certificates.check(names, now.caFiles()).forEach(found::putIfAbsent);
        return found;
    }

    private Named named(PlanToApply update) {
        if (named == null || named.plan() != update.plan().sequence()) {
            named = new Named(
                    update.plan().sequence(),
                    ServedHostName.of(update.plan(), update.running().settings().traefik()),
                    ProxyListenAddresses.caFiles(update.running()),
                    ServedHostName.toLookUp(update.plan(), update.running().settings()),
                    DnsLookupTurn.of(update.running()),
                    PlannedRouting.of(update.plan()).passthrough().stream()
                            .filter(PassthroughService::isPassedOn)
                            .map(passthrough -> passthrough.copies().name().toString())
                            .collect(Collectors.toSet()));
        }
        return named;
    }

    /**
     * Returns Traefik's file unless writing it failed. That failure is reported elsewhere, and explains missing
     * routers.
     */
    private Optional<Path> liveFile() {
        return inputs.outputs().get().stream()
                .filter(output -> output.template().kind().equals("builtin:traefik-http"))
                .filter(output ->
                        output.state() == OutputStatus.State.LIVE || output.state() == OutputStatus.State.CHECKING)
                .map(output -> output.template().output())
                .findFirst();
    }

    private static Path anyFile(NodeSettings settings) {
        return settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK)
                .map(NodeSettings.Template::output)
                .findFirst()
                .orElse(settings.source());
    }

    /** Returns each name with each proxy that serves it over HTTPS; the same list while nothing has changed. */
    private List<HttpsName> httpsNames(Named now, Configuration running, Optional<TraefikConfig> traefik) {
        boolean haproxyAnswers = inputs.haproxyAnswers().getAsBoolean();
        Map<String, EntryPoint> entryPoints =
                traefik.map(TraefikConfig::entryPoints).orElse(Map.of());
        return https.of(
                List.of(now.plan(), routing.readings(), running, entryPoints, haproxyAnswers),
                () -> httpsNames(
                        now.names(),
                        ProxyListenAddresses.ofTraefik(running, entryPoints),
                        haproxyAnswers ? ProxyListenAddresses.ofHaproxy(running.settings()) : Optional.empty()));
    }

    private List<HttpsName> httpsNames(
            List<ServedHostName> names, Map<String, Endpoint> traefik, Optional<Endpoint> haproxy) {
        List<HttpsName> all = new ArrayList<>();
        for (ServedHostName name : names) {
            routing.secureEntryPoint(name)
                    .map(traefik::get)
                    .ifPresent(address -> all.add(new HttpsName(name, OverviewInput.TRAEFIK, address)));
            if (name.written() && haproxy.isPresent()) {
                all.add(new HttpsName(name, OverviewInput.HAPROXY, haproxy.get()));
            }
        }
        return all;
    }

    private void publish(Map<ServedHostName, RequestPathStepFault> next) {
        faults = next.entrySet().stream()
                .map(entry -> new SiteRequestPathFault(
                        entry.getKey().shown(), Optional.of(entry.getKey().service()), entry.getValue()))
                .toList();
        failingServices.set(Stream.concat(faults.stream(), inputs.labels().get().stream())
                .map(name -> Fault.of(Event.warn("front_door_failed")
                        .service(name.service().orElse(name.host()))
                        .reason(name.fault().titleFor(List.of(name.host())) + ": "
                                + name.fault().why() + ". " + name.fault().next())))
                .toList());
    }

    /** Returns the faults of the routers and certificates that this node's proxies have. */
    public List<SiteRequestPathFault> faults() {
        return faults;
    }

    /** Returns the services whose requests Traefik was seen to give to their routers. */
    public Set<String> routed() {
        return routing.routed();
    }

    /** Returns what was seen of each request path through this node's proxies. */
    public List<PathObservation> observations() {
        return paths.observations(inputs.traefik().answersNow());
    }

    /** Has a service, or a host that has become none, probed at once. Waits that long for the evidence. */
    public void probeNow(String name, Duration timeout) throws InterruptedException {
        paths.probeNow(name, timeout);
    }

    /**
     * Probes this node's containers of a service directly, also while they are drained. Blocks for up to ten seconds
     * for each page.
     */
    public ContainerProbeResult probeOwnCopy(String service) {
        return paths.probeOwnCopy(service);
    }

    public void register(DynamicLabelMeters meters) {
        failing.register(meters);
    }

    /** Returns the requests for this node's shared containers that fail. */
    public List<SiteRequestPathFault> failedContainers() {
        return paths.failedContainers();
    }

    /** Returns the addresses of this machine that a DNS record could have. */
    public List<String> ownAddresses() {
        return ownAddresses.all();
    }

    public MissingDnsRecordCheck lookups() {
        return inputs.lookups();
    }
}
