package org.bolabaden.outrider.core.haproxy;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ActionChoices;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.weights.ReducedWeight;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServerStateRule;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.names.Endpoint;

/** Builds plans for tests: a tcp service whose servers are ready, active, of weight 100, unless said otherwise. */
public final class Plans {
    private static final HealthCheckDefinition CHECK = new HealthCheckDefinition.Tcp(
            new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofMillis(500)));

    private final Map<ServiceName, List<ServerPlan>> services = new LinkedHashMap<>();
    private final Set<ServiceName> exclusive = new HashSet<>();
    private RegistrySection section = RegistrySection.TCP;
    private ActionChoices choices = ActionChoices.NONE;
    private ServiceName service;

    public static Plans service(String name) {
        return new Plans().and(name);
    }

    public Plans and(String name) {
        service = new ServiceName(name);
        services.put(service, new ArrayList<>());
        return this;
    }

    /** Of this service one server may have sessions at the most. */
    public Plans exclusive() {
        exclusive.add(service);
        return this;
    }

    /** Switches these actions on, as {@code actions} in services.yaml does. */
    public Plans optIn(BackendAction... actions) {
        choices = new ActionChoices(Stream.of(actions).collect(Collectors.toMap(action -> action, _ -> true)));
        return this;
    }

    public Plans ejected(String host, int port) {
        services.get(service)
                .add(new ServerPlan(
                        backend(host, port, Optional.empty()),
                        Admin.MAINT,
                        Weight.ZERO,
                        Role.ACTIVE,
                        Optional.empty(),
                        ServerStateRule.EJECTED,
                        "test",
                        ServerStateChangeOptions.of(Order.RESERVE),
                        Optional.empty()));
        return this;
    }

    public Plans http() {
        section = RegistrySection.HTTP;
        return this;
    }

    public Plans ready(String host, int port, int weight) {
        return server(host, port, Admin.READY, weight, Role.ACTIVE, Optional.empty());
    }

    public Plans ready(String host, int port) {
        return ready(host, port, 100);
    }

    public Plans ready(String host, int port, String address) {
        return server(host, port, Admin.READY, 100, Role.ACTIVE, Optional.of(InetAddress.ofLiteral(address)));
    }

    public Plans lowered(String host, int port, int percent) {
        return reduced(host, port, percent, false);
    }

    /** Adds a server that the pool can do without. */
    public Plans spared(String host, int port, int percent) {
        return reduced(host, port, percent, true);
    }

    private Plans reduced(String host, int port, int percent, boolean spared) {
        services.get(service)
                .add(new ServerPlan(
                        backend(host, port, Optional.empty()),
                        Admin.READY,
                        new Weight(percent),
                        Role.ACTIVE,
                        Optional.empty(),
                        ServerStateRule.WEIGHTS,
                        "test",
                        ServerStateChangeOptions.PLAIN,
                        Optional.of(new ReducedWeight(
                                new Percent(percent),
                                "slow",
                                Optional.of(Duration.ofMillis(10)).filter(_ -> spared),
                                ReducedWeight.Ground.SLOW))));
        return this;
    }

    /** Adds a server that passes Outrider's check, and is out because HAProxy's last check has failed. */
    public Plans downByHaproxy(String host, int port) {
        services.get(service)
                .add(ServerPlans.of(
                        backend(host, port, Optional.empty()),
                        Admin.MAINT,
                        Weight.DEFAULT,
                        Role.ACTIVE,
                        Optional.empty(),
                        "test",
                        new ServerStateChangeOptions(Order.APPLY, false, false, true)));
        return this;
    }

    public Plans unchecked(String host, int port) {
        services.get(service)
                .add(ServerPlans.of(
                        backend(host, port, Optional.empty()),
                        Admin.MAINT,
                        Weight.ZERO,
                        Role.ACTIVE,
                        Optional.empty(),
                        "test",
                        new ServerStateChangeOptions(Order.AWAIT_CHECK, true, false, false)));
        return this;
    }

    public Plans fallback(String host, int port) {
        return server(host, port, Admin.READY, 100, Role.FALLBACK, Optional.empty());
    }

    public Plans maint(String host, int port) {
        return server(host, port, Admin.MAINT, 100, Role.ACTIVE, Optional.empty());
    }

    public Plans drain(String host, int port) {
        return server(host, port, Admin.DRAIN, 100, Role.ACTIVE, Optional.empty());
    }

    public Plans tls(String host) {
        Backend backend = backend(host, 443, Optional.of(URI.create("https://" + host)));
        services.get(service)
                .add(ServerPlans.of(
                        backend,
                        Admin.READY,
                        Weight.DEFAULT,
                        Role.ACTIVE,
                        Optional.of(InetAddress.ofLiteral("127.0.0.1")),
                        "test"));
        return this;
    }

    public Plans server(String host, int port, Admin admin, int weight, Role role, Optional<InetAddress> address) {
        services.get(service)
                .add(ServerPlans.of(
                        backend(host, port, Optional.empty()), admin, new Weight(weight), role, address, "test"));
        return this;
    }

    private Backend backend(String host, int port, Optional<URI> url) {
        Endpoint endpoint = new Endpoint(host, port);
        return new Backend(
                new BackendId(service, endpoint),
                new NodeName(host),
                endpoint,
                false,
                Weight.DEFAULT,
                url,
                org.bolabaden.outrider.core.config.BackendTls.DEFAULT,
                CHECK);
    }

    public Plan plan() {
        return plan(1);
    }

    public Plan plan(long sequence) {
        Map<ServiceName, ServicePlan> plans = new LinkedHashMap<>();
        services.forEach((name, servers) -> plans.put(
                name,
                new ServicePlan(
                        registered(name, servers), servers, Optional.empty(), Map.of(), exclusive.contains(name))));
        return new Plan(sequence, plans);
    }

    public List<Service> registry() {
        return plan().services().values().stream().map(ServicePlan::service).toList();
    }

    private Service registered(ServiceName name, List<ServerPlan> servers) {
        return new Service(
                name,
                section,
                List.of(),
                section == RegistrySection.TCP ? OptionalInt.of(6379) : OptionalInt.empty(),
                BalanceAlgorithm.ROUNDROBIN,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                servers.stream().map(ServerPlan::backend).toList(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Site.PLAIN,
                CopyPolicy.UNSAID,
                Optional.empty(),
                false,
                Optional.empty(),
                choices);
    }

    /** Returns the planner's own plan for a registry whose backends are all up. */
    public static Plan allUp(Registry registry) {
        BackendVerdict up = new BackendVerdict(BackendVerdict.Status.UP, Instant.EPOCH, "test", Optional.empty());
        var verdicts = registry.backends().stream().collect(Collectors.toMap(Backend::id, _ -> up));
        return Planner.plan(1, PlanInput.judged(registry, LoadBalancingSettings.DEFAULT, verdicts, Instant.EPOCH))
                .plan();
    }
}
