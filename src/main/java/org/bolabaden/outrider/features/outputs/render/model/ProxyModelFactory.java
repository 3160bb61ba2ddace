package org.bolabaden.outrider.features.outputs.render.model;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.names.Endpoint;

/** Makes the {@link HaproxyModel} and the {@link TraefikModel} of this node's settings. */
final class ProxyModelFactory {
    private static final TraefikVersion STRATEGIES = new TraefikVersion(3, 4, 0);
    private static final TraefikVersion PASSIVE_CHECKS = new TraefikVersion(3, 6, 0);

    private ProxyModelFactory() {}

    static HaproxyModel haproxy(NodeSettings settings, Plan plan, boolean global) {
        NodeSettings.Haproxy haproxy = settings.haproxy();
        Optional<String> ofFleet = CertificatePaths.haproxyDirectory(settings).map(Object::toString);
        return new HaproxyModel(
                global,
                haproxy.socket().map(ProxyModelFactory::statsSocket).orElse(""),
                haproxy.masterSocket().orElse(""),
                haproxy.httpBind(),
                haproxy.httpsBind(),
                haproxy.certificate().map(Object::toString).or(() -> ofFleet).orElse(""),
                haproxy.tcpBind().beforePort(),
                publicPorts(plan),
                plan.hopConfig().peers().stream()
                        .filter(address -> !AddressRange.areWith(InetAddress.ofLiteral(address), AddressRange.PRIVATE))
                        .toList(),
                haproxy.log().map(ProxyModelFactory::logTarget).orElse(""),
                Ipv6Model.NONE,
                PreservedConfigModel.NOTHING,
                haproxy.proxies(),
                true,
                haproxy.trustedProxies().orElse(List.of()),
                haproxy.certificate().flatMap(own -> ofFleet).orElse(""),
                CertificateSettings.challengeListener(settings)
                        .map(Endpoint::toString)
                        .orElse(""));
    }

    private static List<Integer> publicPorts(Plan plan) {
        return plan.services().values().stream()
                .map(ServicePlan::service)
                .filter(Service::hasPublicPort)
                .flatMapToInt(service -> service.port().stream())
                .distinct()
                .sorted()
                .boxed()
                .toList();
    }

    /**
     * Returns HAProxy's log target. Standard output and error get bare lines, since the log collector adds the time and
     * the container.
     */
    private static String logTarget(String log) {
        return log.equals("stdout") || log.equals("stderr") ? log + " format raw" : log;
    }

    /**
     * Returns the address for {@code stats socket}. HAProxy would take a bare {@code host:port} for a path, so it gets
     * a prefix.
     */
    private static String statsSocket(String socket) {
        boolean path = socket.indexOf('/') >= 0 || socket.indexOf(':') < 0;
        if (path || socket.indexOf('@') >= 0) {
            return socket;
        }
        return (socket.startsWith("[") ? "ipv6@" : "ipv4@") + socket;
    }

    static TraefikModel traefik(NodeSettings settings, RouterCoexistenceRules routers, Plan plan) {
        Optional<TraefikVersion> version = settings.traefik().version().or(routers::version);
        NodeSettings.Traefik traefik = settings.traefik();
        CatchAllHostFilter catchAll = CatchAllHostFilter.of(traefik, routers, plan);
        return new TraefikModel(
                traefik.httpEntryPoint().orElse(""),
                traefik.httpsEntryPoint().orElse(""),
                traefik.certificateResolver().orElse(""),
                traefik.passiveChecks() && knows(version, PASSIVE_CHECKS),
                knows(version, STRATEGIES),
                version.map(Object::toString).orElse(""),
                catchAll.any(),
                CatchAllPriority.of(routers, plan),
                routers.newRules(),
                !settings.rights().useLoopback(),
                RouterCoexistenceRules.OFFERED_MIDDLEWARES.stream()
                        .filter(name -> !routers.takenNames().contains(name))
                        .toList(),
                routers.syntax().ofCatchAll(traefik),
                catchAll.except());
    }

    /** Returns true if Traefik has a feature of that release. A Traefik of unknown release is taken for 3.6. */
    private static boolean knows(Optional<TraefikVersion> version, TraefikVersion since) {
        return version.map(release -> release.isAtLeast(since)).orElse(true);
    }
}
