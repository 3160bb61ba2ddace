package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanToApply;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.features.fleet.routing.ExpectedServicesCalculator;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/** Lists the request paths of all requested names through this node's proxies. Pure. */
final class RequestPathFinder {

    private RequestPathFinder() {}

    /**
     * Returns at least one request path for each service, and for each other host that a router of this node asks for.
     *
     * @param traefik empty if Traefik's API does not answer
     * @param haproxy empty if HAProxy's socket does not answer, or takes no commands
     * @param last the request paths of the last call, which the services that have not changed keep
     */
    static List<RequestPath> of(
            PlanToApply update,
            Optional<TraefikPathFinder> traefik,
            Optional<HaproxyFrontends.Reading> haproxy,
            KeyedMemoizer<ServiceName, List<RequestPath>> last) {
        NodeSettings settings = update.running().settings();
        Plan plan = update.plan();
        Map<String, List<Service>> byHost = ServiceHostNameIndex.of(ExpectedServicesCalculator.of(plan));
        last.begin(List.of(settings, traefik.map(TraefikPathFinder::sharedInputs)));
        List<RequestPath> all = new ArrayList<>();
        for (ServicePlan planned : plan.services().values()) {
            if (planned.service().isPrivateElsewhere()) {
                continue;
            }
            ProbedService probed = ProbedService.of(planned, byHost);
            Optional<HaproxyFrontends.Reading> own =
                    haproxy.map(read -> read.about(planned.service().name()));
            List<?> inputs = List.of(
                    probed,
                    traefik.map(proxy -> proxy.outcomesOf(probed)),
                    own.filter(_ -> probed.service().route().isEmpty()));
            all.addAll(last.of(planned.service().name(), inputs, () -> ofService(probed, settings, traefik, own)));
        }
        traefik.ifPresent(proxy ->
                proxy.ofOtherNames(PlannedRouting.of(plan), byHost.keySet()).forEach(all::add));
        return settings.healthChecks().frontDoor().isPresent()
                ? all
                : all.stream().map(RequestPathFinder::switchedOff).toList();
    }

    private static List<RequestPath> ofService(
            ProbedService probed,
            NodeSettings settings,
            Optional<TraefikPathFinder> traefik,
            Optional<HaproxyFrontends.Reading> haproxy) {
        Service service = probed.service();
        boolean forTraefik =
                settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
        boolean byTraefik = service.route().isPresent() || (forTraefik && service.section() == RegistrySection.HTTP);
        List<RequestPath> paths = new ArrayList<>();
        if (byTraefik) {
            traefik.ifPresent(proxy -> proxy.of(probed).forEach(paths::add));
        }
        if (service.route().isEmpty()) {
            haproxy.ifPresent(
                    read -> new HaproxyPathFinder(settings, read).of(probed).forEach(paths::add));
        }
        if (paths.isEmpty()) {
            paths.add(unseen(probed.name(), byTraefik, settings, haproxy.isPresent()));
        }
        if (service.route().isEmpty()) {
            PathApplication application = probed.written();
            paths.replaceAll(path -> path.endingAt(path.application().withRequestsOf(application)));
        }
        return paths;
    }

    private static RequestPath unseen(String name, boolean byTraefik, NodeSettings settings, boolean haproxyAnswers) {
        if (byTraefik) {
            return unverified(
                    name,
                    "Outrider cannot see what Traefik has loaded",
                    "Switch on Traefik's API, and write its address into watcher.yaml, as in 'traefik: {api: \"http://127.0.0.1:8080\"}'.");
        }
        if (settings.haproxy().socket().isEmpty()) {
            return unverified(
                    name,
                    "Outrider is not connected to a proxy that serves it",
                    "Write HAProxy's runtime socket into watcher.yaml, as in 'haproxy: {socket: /run/haproxy/admin.sock}'.");
        }
        // A socket that fails has a cause of its own, with the remedy.
        return haproxyAnswers
                ? unverified(
                        name,
                        "HAProxy has no backend for it",
                        "Name its backend in haproxy.cfg after the service,"
                                + " or add a template for it to watcher.yaml.")
                : RequestPath.pending(OverviewInput.HAPROXY, name, "");
    }

    private static RequestPath switchedOff(RequestPath path) {
        return unverified(
                path.known().name(),
                "this node does not probe its own proxies",
                "Write 'health_checks: {front_door: on}' into watcher.yaml.");
    }

    private static RequestPath unverified(String name, String why, String remedy) {
        return RequestPath.of("", name, "", Result.UNVERIFIED, why, remedy);
    }
}
