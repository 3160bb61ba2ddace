package org.bolabaden.outrider.core.report.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.report.overview.OverviewInput.Contact;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfBackend;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfNode;
import org.bolabaden.outrider.core.report.overview.OverviewInput.OfService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/** Works out the condition of each node, and the causes that concern a node as a whole. */
final class NodeFaultDiagnoser {
    // If up to this many containers of a node fail together, each is told with what its node has found.
    private static final int FEW = 3;

    private final OverviewInput input;
    private final RequestPathDiagnostics pathDiagnostics;
    private final OverviewPhrases phrases;
    private final ServiceFaultDiagnoser diagnoser;
    private final Map<String, List<OfBackend>> backends = new HashMap<>();
    /** By node, the services that are down and have a backend there. */
    private final Map<String, Set<String>> down = new HashMap<>();

    /** The nodes that have a backend of a service which is not down on several nodes at once. */
    private final Set<String> withOwnServices = new HashSet<>();

    private final List<Cause> causes = new ArrayList<>();
    private final Set<String> failed = new HashSet<>();
    private final Map<String, Condition> conditions = new LinkedHashMap<>();

    NodeFaultDiagnoser(
            OverviewInput input,
            OverviewPhrases phrases,
            ServiceFaultDiagnoser diagnoser,
            RequestPathDiagnostics pathDiagnostics) {
        this.pathDiagnostics = pathDiagnostics;
        this.diagnoser = diagnoser;
        this.input = input;
        this.phrases = phrases;
        for (OfService service : input.services()) {
            boolean isDown = diagnoser.conditions().get(service.name()) == Condition.DOWN
                    && service.deadProxy().isEmpty();
            boolean everywhere = service.backends().stream().allMatch(OfBackend::isDown)
                    && service.backends().stream()
                                    .map(OfBackend::node)
                                    .distinct()
                                    .count()
                            > 1;
            for (OfBackend backend : service.backends()) {
                if (!everywhere) {
                    withOwnServices.add(backend.node());
                }
                backends.computeIfAbsent(backend.node(), any -> new ArrayList<>())
                        .add(backend);
                if (isDown) {
                    down.computeIfAbsent(backend.node(), any -> new LinkedHashSet<>())
                            .add(service.name());
                }
            }
        }
        Optional<Cause> lost = OverviewInput.lostAddress(input.noted()).map(this::withoutAddress);
        lost.ifPresent(_ -> failed.add(input.self().name()));
        lost.or(() -> input.isolation().map(this::isolated)).ifPresent(causes::add);
        input.nodes().forEach(node -> conditions.put(node.name(), judge(node)));
        input.drains().forEach(drain -> causes.add(drained(drain)));
    }

    List<Cause> causes() {
        return causes;
    }

    /** Returns the nodes whose backends are all down for one reason, which a cause of the node explains. */
    Set<String> failed() {
        return failed;
    }

    Map<String, Condition> conditions() {
        return conditions;
    }

    private Condition judge(OfNode node) {
        if (input.isOutOfSight(node.name())) {
            return Condition.UNKNOWN;
        }
        if (node.planned()) {
            return Condition.PLANNED;
        }
        List<OfBackend> own = backends.getOrDefault(node.name(), List.of());
        new TreeMap<>(node.deadProxies()).forEach((proxy, why) -> causes.add(deadProxy(node, proxy, why)));
        if (failed.contains(node.name())) {
            return Condition.DOWN;
        }
        if (node.slow() && own.stream().noneMatch(NodeFaultDiagnoser::isDownBySlowness)) {
            causes.add(slow(node));
        }
        if (node.link().isPresent()) {
            return judgeWithoutLink(node, node.link().get(), own);
        }
        boolean allDown =
                own.stream().allMatch(OfBackend::isDown) && own.stream().anyMatch(OfBackend::isFaulty);
        // A single failed backend does not show that its host has failed.
        boolean hostFailed = allDown
                && !areApplicationsToBlame(node, own)
                && own.stream().noneMatch(backend -> backend.hasCheckFault() || pathDiagnostics.replaces(backend))
                && (own.size() > FEW
                        || own.stream()
                                .allMatch(backend ->
                                        pathDiagnostics.ofContainer(backend).isEmpty()))
                && (own.size() > 1 || node.contact() == Contact.SILENT);
        if (hostFailed) {
            failed.add(node.name());
            causes.add(failure(node, own));
            return isGone(node, own) || !node.deadProxies().isEmpty() ? Condition.DOWN : Condition.TROUBLE;
        }
        if (node.contact() == Contact.SILENT) {
            causes.add(silent(node));
        }
        if ((allDown && isGone(node, own))
                || !node.deadProxies().isEmpty()
                || input.isolation().isPresent()) {
            return Condition.DOWN;
        }
        return node.contact() == Contact.SILENT || node.slow() || own.stream().anyMatch(OfBackend::isFaulty)
                ? Condition.TROUBLE
                : Condition.WELL;
    }

    /**
     * An application that answers has a host and a container, and one that fails on all its nodes says nothing of any.
     */
    private boolean areApplicationsToBlame(OfNode node, List<OfBackend> own) {
        return own.stream().anyMatch(backend -> backend.failedStatus().isPresent())
                || (!isGone(node, own) && !withOwnServices.contains(node.name()));
    }

    /** Returns true if nothing on a host whose backends are down shows that it runs. */
    private static boolean isGone(OfNode node, List<OfBackend> own) {
        return switch (node.contact()) {
            case ANSWERS -> false;
            case NONE -> own.stream().allMatch(OfBackend::silent);
            case SILENT, DOUBTFUL ->
                own.stream().allMatch(backend -> backend.failedStatus().isEmpty());
        };
    }

    /**
     * Returns the condition of a node that other nodes reach but this one does not. Its backends that give no response
     * at all are blamed on that broken link; its other failed backends are reported separately.
     */
    private Condition judgeWithoutLink(OfNode node, OverviewInput.MissingLink link, List<OfBackend> own) {
        boolean cut = own.stream().anyMatch(backend -> backend.isDown() && backend.silent());
        if (cut) {
            failed.add(node.name());
        }
        List<String> services = cut ? diagnoser.withDependents(down.getOrDefault(node.name(), Set.of())) : List.of();
        causes.add(PeerLinkDiagnostics.of(phrases, node, link, services));
        if (node.contact() == Contact.SILENT) {
            causes.add(silent(node));
        }
        return node.deadProxies().isEmpty() ? Condition.TROUBLE : Condition.DOWN;
    }

    private Cause failure(OfNode node, List<OfBackend> own) {
        String name = phrases.node(node.name());
        boolean silent = node.contact() != Contact.ANSWERS && own.stream().allMatch(OfBackend::silent);
        boolean host = isGone(node, own);
        List<String> services = diagnoser.withDependents(down.getOrDefault(node.name(), Set.of()));
        return Cause.of(
                        CauseKind.NODE,
                        node.name(),
                        host ? name + " does not answer" : "all backends on " + name + " are down",
                        silent
                                ? "connections to it time out or find no route"
                                : own.getFirst().name() + ": " + own.getFirst().why(),
                        withDns(
                                node,
                                silent
                                        ? "Look at that host's power and network. If the downtime is planned: 'outrider drain "
                                                + name
                                                + "'."
                                                + (services.isEmpty()
                                                        ? ""
                                                        : " If a site defined by labels is gone for good: 'outrider"
                                                                + " forget NAME'.")
                                        : "Look at Docker on " + name + ": 'docker ps -a'."))
                .takingDown(services)
                .effect(phrases.outage(services))
                .recovery(host ? "" : "all backends on " + name + " are back")
                .aboutNode(node.name())
                .began(own.stream()
                        .map(OfBackend::since)
                        .max(Comparator.naturalOrder())
                        .orElseThrow());
    }

    private static String withDns(OfNode node, String remedy) {
        return node.dns().isEmpty() ? remedy : remedy + " " + node.dns();
    }

    private Cause deadProxy(OfNode node, String proxy, String why) {
        String name = phrases.node(node.name());
        List<String> services = input.services().stream()
                .filter(service ->
                        node.equals(input.self()) && service.deadProxy().equals(Optional.of(proxy)))
                .map(OfService::name)
                .toList();
        return Cause.of(
                        CauseKind.PROXY,
                        node.name() + "/" + proxy,
                        proxy + " on " + name + " is down",
                        why,
                        withDns(
                                node,
                                "Start " + proxy + " on " + name + ". If it runs already, "
                                        + (proxy.equals(OverviewInput.HAPROXY)
                                                ? "it needs 'stats socket ADDRESS mode 660 level admin' at the address that Outrider uses."
                                                : "correct traefik.api in watcher.yaml there.")))
                .as(Condition.DOWN, services)
                .effect("its clients get nothing")
                .recovery(proxy + " on " + name + " is back")
                .aboutNode(node.name());
    }

    private static boolean isDownBySlowness(OfBackend backend) {
        return backend.hasCheckFault() && backend.fault().equals(Optional.of(NonBackendCheckFailure.SLOW_TRAEFIK));
    }

    /** Returns the cause for a slow Traefik that has taken no backend out. It has the key of the one that has. */
    private Cause slow(OfNode node) {
        return Cause.of(
                        CauseKind.CHECK,
                        CheckFailureGrouper.subject(node.name(), NonBackendCheckFailure.SLOW_TRAEFIK),
                        NonBackendCheckFailure.SLOW_TRAEFIK.title(phrases.node(node.name())),
                        "it is repeatedly slow to answer new connections, so Outrider probes it less often",
                        NonBackendCheckFailure.SLOW_TRAEFIK.remedy())
                .effect("its clients wait")
                .aboutNode(node.name());
    }

    private Cause silent(OfNode node) {
        String name = phrases.node(node.name());

        return Cause.of(
                        CauseKind.SIDECAR,
                        node.name(),
                        "Outrider on " + name + " does not answer",
                        node.why(),
                        node.answersWrongly()
                                ? "Correct 'node:' and 'peers:' in watcher.yaml there, or the address that this node has for "
                                        + name + "."
                                : withDns(
                                        node,
                                        "If that host is up and reachable, start Outrider there, or allow this node to connect to"
                                                + " its api.listen address."))
                .recovery("Outrider on " + name + " answers again")
                .effect("its proxies may get no updates")
                .aboutNode(node.name())
                .began(node.since());
    }

    /** The node's own containers are reached at that address too, so its loss explains their failures. */
    private Cause withoutAddress(Cause lost) {
        String self = input.self().name();
        List<String> unreached = input.nodes().stream()
                .filter(node -> node.contact() == Contact.SILENT || node.contact() == Contact.DOUBTFUL)
                .map(node -> phrases.node(node.name()))
                .toList();
        List<String> services = diagnoser.withDependents(down.getOrDefault(self, Set.of()));
        return Cause.of(
                        lost.kind(),
                        lost.subject(),
                        lost.title().replace(self, phrases.node(self))
                                + (unreached.isEmpty() ? "" : ", and cannot reach " + NameListFormatter.of(unreached)),
                        lost.why(),
                        lost.next())
                .as(lost.condition(), services)
                .effect(services.isEmpty() ? "" : "other nodes cannot serve " + NameListFormatter.of(services))
                .about(lost.about())
                .began(lost.since());
    }

    private Cause isolated(SuspectedPartition cut) {
        String self = input.self().name();
        return Cause.of(
                        CauseKind.ISOLATION,
                        self,
                        "this node seems isolated by a network partition",
                        cut.reason(),
                        "Check this node's network, and run 'outrider status' on another node.")
                .as(Condition.DOWN)
                .effect("the other nodes' state is unknown")
                .aboutNode(self)
                .began(cut.since());
    }

    private Cause drained(Drain drain) {
        String target = drain.target().toString();
        Cause.About about = switch (drain.target()) {
            case DrainTarget.OfNode _ -> Cause.About.ofNode(target);
            case DrainTarget.OfService _ -> Cause.About.ofService(target);
            case DrainTarget.OfBackend of ->
                Cause.About.ofService(of.backend().service().value());
        };
        String name = about.node().map(phrases::node).orElse(target);
        List<OfBackend> there = about.node().map(backends::get).orElse(List.of());
        boolean stopped = !there.isEmpty() && there.stream().allMatch(OfBackend::isDown);
        boolean silent = input.nodes().stream()
                .anyMatch(node -> about.node().equals(Optional.of(node.name())) && node.contact() == Contact.SILENT);
        boolean broken = drain.purpose().failedRelease().isPresent();
        return Cause.of(
                        CauseKind.DRAIN,
                        target + " by " + drain.by(),
                        name + (DryRunWording.appliesTo(input.noted()) ? " would be" : " is") + " drained"
                                + (stopped ? " and stopped" : silent ? " and does not answer" : ""),
                        "",
                        broken
                                ? "On " + drain.by()
                                        + ", undo your change and repeat the redeploy. To send it clients anyway, type 'outrider undrain "
                                        + name + "'."
                                : "Run 'outrider undrain " + name + "' to end the drain.")
                .as(broken ? Condition.TROUBLE : Condition.PLANNED)
                .effect(drain.reason().orElse(""))
                .about(about)
                .marked(drain.purpose().redeploy() ? Set.of(Cause.Mark.REDEPLOY) : Set.of())
                .began(drain.since());
    }
}
