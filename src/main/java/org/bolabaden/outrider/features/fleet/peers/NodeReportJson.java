package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainCopies;
import org.bolabaden.outrider.core.health.drain.DrainExpiryClock;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainJson;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;
import org.bolabaden.outrider.core.health.drain.SiteHoldsJson;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventoryJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeExposureJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutesJson;
import org.bolabaden.outrider.features.fleet.docker.ContainerSummary;
import org.bolabaden.outrider.features.fleet.docker.services.PublishedServicesJson;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.gone.GoneReportJson;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.features.fleet.reports.RouteHolderElectionReportJson;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.http.PeerRoutes;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A {@link NodeReport} as JSON, the form in which {@code /api/v1/local} returns it and {@code peers.json} keeps it.
 *
 * @param clock the time on the reporting node; earlier releases do not send it
 * @param vouched the {@link RouteHealthEntries}
 */
@RegisterForReflection(ignoreNested = false)
public record NodeReportJson(
        String node,
        String version,
        LoadedVersion registry,
        Optional<String> isolated,
        Optional<Backends> backends,
        List<DrainJson> drains,
        Optional<Instant> clock,
        List<DrainJson.Id> undrained,
        Optional<SiteHoldsJson> holds,
        List<InForce> inForce,
        Map<String, Boolean> peers,
        Optional<JsonNode> discovered,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) JsonNode containers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> deadProxies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> vouched,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FaultJson> faults,
        Optional<String> edition,
        Optional<JsonNode> certificates,
        Optional<GoneReportJson> gone,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> addresses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> interfaces,
        Optional<RouteHolderElectionReportJson> holders,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AlertDeliveryReportJson> receivers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Runs> runs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ejected,
        Optional<NodeExposureJson> exposure,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ProtectedSite> protectedSites,
        Optional<Boolean> wantsDrainCopies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DrainJson> drainCopies)
        implements JsonRecord {
    /** The path at which peers poll the report. */
    public static final String PATH = PeerRoutes.REPORT;

    // The longest list that a report may have. No healthy fleet comes near it.
    private static final int MAX = 20_000;
    private static final List<String> BOUNDED = List.of(
            "/backends/not_up",
            "/drains",
            "/undrained",
            "/in_force",
            "/vouched",
            "/ejected",
            "/protected_sites",
            "/drain_copies");
    // A node with more faults tells its peers the first ones, and shows all of them itself.
    private static final int MAX_FAULTS = 200;
    private static final int MAX_CONTAINERS = 2_000;
    private static final int MAX_ADDRESSES = 16;
    private static final int MAX_INTERFACES = 1_000;
    private static final int MAX_TEXT = 500;
    private static final int MAX_PROBLEM = 300;

    record LoadedVersion(String version, Instant since) {}

    record Backends(int total, List<NotUp> notUp) {}

    record NotUp(String backend, String status) implements SkipIfInvalidRecord {}

    record ProtectedSite(String service, List<String> rules) {}

    record FaultJson(
            String host,
            Optional<String> service,
            String step,
            String kind,
            String title,
            String why,
            String next,
            boolean outage,
            Optional<List<String>> marks)
            implements SkipIfInvalidRecord {

        static FaultJson of(SiteRequestPathFault name) {
            RequestPathStepFault fault = name.fault();
            return new FaultJson(
                    name.host(),
                    name.service(),
                    fault.step().word(),
                    fault.kind(),
                    fault.title(),
                    fault.why(),
                    fault.next(),
                    fault.outage(),
                    Optional.of(fault.marks().stream()
                                    .map(Cause.Mark::word)
                                    .sorted()
                                    .toList())
                            .filter(some -> !some.isEmpty()));
        }

        /** Returns the fault, unless it is of a step that a later release has added. */
        Optional<SiteRequestPathFault> toFault() {
            return LowerCaseEnum.of(RequestPathStep.values(), step)
                    .map(known -> new SiteRequestPathFault(
                            host,
                            service,
                            new RequestPathStepFault(
                                    known,
                                    kind,
                                    title,
                                    why,
                                    next,
                                    outage,
                                    marks.orElse(List.of()).stream()
                                            .flatMap(mark -> LowerCaseEnum.of(Cause.Mark.values(), mark).stream())
                                            .collect(Collectors.toSet()))));
        }
    }

    record Runs(String service, String container, Optional<String> image) implements SkipIfInvalidRecord {
        static List<Runs> of(ContainerNamesByService own) {
            return new TreeMap<>(own.byService())
                    .entrySet().stream()
                            .flatMap(service -> service.getValue().stream()
                                    .map(one -> new Runs(service.getKey(), one.name(), one.image())))
                            .limit(MAX_CONTAINERS)
                            .toList();
        }

        static ContainerNamesByService toContainers(List<Runs> all) {
            return new ContainerNamesByService(all.stream()
                    .limit(MAX_CONTAINERS)
                    .collect(Collectors.groupingBy(
                            Runs::service,
                            Collectors.flatMapping(
                                    one -> ContainerSummary.of(one.container, one.image.orElse("")).stream(),
                                    Collectors.toList()))));
        }
    }

    record InForce(String target, String kind, String by, Instant since, boolean serving, Optional<Long> sessions) {
        static InForce of(DrainId drain, RemainingSessions left) {
            DrainJson.Id id = DrainJson.Id.of(drain);
            return new InForce(id.target(), id.kind(), id.by(), id.since(), left.serving(), left.sessions());
        }

        DrainId toId() {
            return new DrainJson.Id(target, kind, by, since).toId();
        }
    }

    /** Writes a report as JSON. Equal reports give equal bytes. */
    public static byte[] write(NodeReport report) {
        return JsonRecordCodec.text(of(report)).getBytes(StandardCharsets.UTF_8);
    }

    static NodeReportJson of(NodeReport report) {
        Map<String, Boolean> peers = new TreeMap<>();
        report.sees().forEach((peer, up) -> peers.put(peer.value(), up));
        ArrayNode containers = JsonTrees.array();
        PublishedServicesJson.write(report.containers(), containers);
        return new NodeReportJson(
                report.node().value(),
                report.software(),
                new LoadedVersion(report.registry(), report.loaded()),
                report.isolated(),
                Optional.of(new Backends(
                        report.backends(),
                        sorted(report.notUp(), (backend, status) -> new NotUp(backend.toString(), status.word())))),
                DrainJson.made(report.drains()),
                report.drains().clock().shown(),
                DrainJson.undrained(report.drains()),
                SiteHoldsJson.of(report.drains()),
                sorted(report.left(), InForce::of),
                peers,
                report.routes().map(NodeRoutesJson::write),
                containers,
                new TreeMap<>(report.deadProxies()),
                RouteHealthEntries.write(report.healthyRoutes()),
                report.faults().stream().limit(MAX_FAULTS).map(FaultJson::of).toList(),
                report.registryVersion().map(RegistryVersion::toString),
                report.certificates().map(NodeCertificateInventoryJson::write),
                report.gone().equals(GoneReport.NONE)
                        ? Optional.empty()
                        : Optional.of(GoneReportJson.of(report.gone())),
                report.addresses().stream().limit(MAX_ADDRESSES).toList(),
                report.interfaces().stream().sorted().toList(),
                report.holders().map(RouteHolderElectionReportJson::of),
                report.receivers().stream().map(AlertDeliveryReportJson::of).toList(),
                Runs.of(report.containerNames()),
                report.ejected().stream().sorted().toList(),
                report.exposure().map(NodeExposureJson::of),
                sorted(report.protectedSites().byService(), ProtectedSite::new),
                Optional.of(true).filter(_ -> report.drains().copies().wanted()),
                DrainJson.copied(report.drains()));
    }

    private static <K, V, E> List<E> sorted(Map<K, V> all, BiFunction<K, V, E> entry) {
        return all.entrySet().stream()
                .sorted(Comparator.comparing(one -> one.getKey().toString()))
                .map(one -> entry.apply(one.getKey(), one.getValue()))
                .toList();
    }

    /**
     * Reads a report from JSON. Unknown fields are ignored, since a peer may run a later release.
     *
     * @throws IllegalArgumentException when the bytes are no report; the message is for the user
     */
    public static NodeReport read(byte[] bytes) {
        return bind(bytes).toReport();
    }

    private static NodeReportJson bind(byte[] bytes) {
        try {
            JsonNode root = JsonTrees.parse(bytes);
            if (!root.hasNonNull("node")) {
                throw new IllegalArgumentException("the report has no node name");
            }
            for (String list : BOUNDED) {
                if (root.at(list).size() > MAX) {
                    throw new IllegalArgumentException("a list in the peer's report has "
                            + root.at(list).size() + " entries, more than Outrider accepts");
                }
            }
            return JsonRecordCodec.read(root, NodeReportJson.class);
        } catch (IOException | IllegalArgumentException foreign) {
            String first =
                    String.valueOf(foreign.getMessage()).lines().findFirst().orElse("");
            throw new IllegalArgumentException("not a valid sidecar response: " + printable(first), foreign);
        }
    }

    /** Returns the report, and throws an {@link IllegalArgumentException} if a name in it is invalid. */
    NodeReport toReport() {
        NodeName author = new NodeName(node);
        Map<DrainId, RemainingSessions> left = new HashMap<>();
        inForce.forEach(one -> left.put(one.toId(), new RemainingSessions(one.sessions(), one.serving())));
        Map<NodeName, Boolean> sees = new HashMap<>();
        if (peers.size() <= MAX) {
            peers.forEach((peer, up) -> sees.put(new NodeName(peer), up));
        }
        return new NodeReport(
                author,
                printable(version),
                printable(registry.version()),
                registry.since(),
                isolated.map(NodeReportJson::printable).filter(why -> !why.isEmpty()),
                backends.map(Backends::total).orElse(0),
                notUp(),
                drainsOf(author),
                left,
                sees,
                discovered.flatMap(NodeRoutesJson::read),
                PublishedServicesJson.read(containers),
                Stream.of("HAProxy", "Traefik")
                        .filter(deadProxies::containsKey)
                        .collect(Collectors.toMap(
                                proxy -> proxy, proxy -> printable(deadProxies.getOrDefault(proxy, "")))),
                RouteHealthEntries.read(vouched),
                certificates.flatMap(NodeCertificateInventoryJson::read),
                edition.flatMap(RegistryVersion::read),
                faults.stream()
                        .limit(MAX_FAULTS)
                        .flatMap(one -> one.toFault().stream())
                        .toList(),
                gone.map(GoneReportJson::toReport).orElse(GoneReport.NONE),
                addresses.stream()
                        .limit(MAX_ADDRESSES)
                        .filter(HostName::isAddress)
                        .toList(),
                interfaces.stream()
                        .limit(MAX_INTERFACES)
                        .filter(HostName::isAddress)
                        .map(KnownNodes::plain)
                        .collect(Collectors.toSet()),
                holders.map(RouteHolderElectionReportJson::toReport),
                receivers.stream().map(AlertDeliveryReportJson::toReport).toList(),
                Runs.toContainers(runs),
                Set.copyOf(ejected),
                exposure.map(NodeExposureJson::toExposure),
                new ProtectedSites(protectedSites.stream()
                        .collect(Collectors.toMap(ProtectedSite::service, ProtectedSite::rules, (_, _) -> List.of()))));
    }

    private static Drain printable(Drain drain, NodeName by) {
        return new Drain(
                drain.target(),
                drain.reason().map(NodeReportJson::printable),
                drain.since(),
                drain.until(),
                drain.forced(),
                by,
                drain.closure(),
                drain.purpose());
    }

    private static String printable(String text) {
        return PrintableText.line(text, MAX_TEXT);
    }

    private Map<BackendId, BackendVerdict.Status> notUp() {
        Map<BackendId, BackendVerdict.Status> found = new HashMap<>();
        for (NotUp one : backends.map(Backends::notUp).orElse(List.of())) {
            LowerCaseEnum.of(BackendVerdict.Status.values(), one.status()).ifPresent(status -> {
                if (DrainTarget.of("backend", one.backend()) instanceof DrainTarget.OfBackend of) {
                    found.put(of.backend(), status);
                }
            });
        }
        return found;
    }

    private LocalDrains drainsOf(NodeName author) {
        // The author is always the reporting node: a node cannot report a drain in another's name.
        List<Drain> made = drains.stream()
                .map(one -> printable(one.toDrain(author), author))
                .toList();
        List<Drain> copies = drainCopies.stream()
                .map(one -> one.toDrain(author))
                .map(drain -> printable(drain, drain.by()))
                .toList();
        LocalDrains local = new LocalDrains(
                new Drains(made),
                undrained.stream().map(DrainJson.Id::toId).collect(Collectors.toSet()),
                clock.map(DrainExpiryClock::showing).orElse(DrainExpiryClock.OURS));
        return holds.map(some -> some.addedTo(local, author))
                .orElse(local)
                .with(new DrainCopies(wantsDrainCopies.orElse(false), new Drains(copies)));
    }

    /** Returns the detail of a problem document (RFC 9457) on one line; empty if the bytes are no such document. */
    static Optional<String> problem(byte[] bytes) {
        try {
            String detail = JsonTrees.parse(bytes).path("detail").asText().replaceAll("\\p{Cntrl}+", " ");
            return Optional.of(PrintableText.beginning(detail, MAX_PROBLEM)).filter(text -> !text.isBlank());
        } catch (IOException foreign) {
            return Optional.empty();
        }
    }
}
