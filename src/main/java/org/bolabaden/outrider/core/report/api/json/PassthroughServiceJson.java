package org.bolabaden.outrider.core.report.api.json;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.ServerPlan;

/** Shows a passthrough name as a service, with one backend for each node that has it. */
final class PassthroughServiceJson {

    private static final String RULE = "owner";

    private PassthroughServiceJson() {}

    static ServiceJson.Service of(PassedSite passthrough, BackendTrafficDetails.Source details, ListedBackends listed) {
        Service service = passthrough.service();
        List<ServiceJson.Backend> backends = passthrough.byBackend().entrySet().stream()
                .map(entry -> backend(
                        entry.getKey(),
                        entry.getValue(),
                        details.of(entry.getKey(), entry.getValue().serves())))
                .toList();
        return new ServiceJson.Service(
                service.name().value(),
                service.section().key(),
                List.of(),
                Optional.of(passthrough.port()),
                service.balance().key(),
                (int) backends.stream().filter(ServiceJson.Backend::up).count(),
                backends.size(),
                Optional.empty(),
                Optional.empty(),
                backends.stream()
                        .filter(ServiceJson.Backend::serving)
                        .map(ServiceJson.Backend::backend)
                        .toList(),
                backends.stream()
                        .filter(backend -> listed.includes(backend.up(), backend.failing()))
                        .toList(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                ServiceJson.whySingle(service));
    }

    /** Returns the copies as the status page shows them. */
    static List<StatusPageJson.Cell> cells(PassedSite passthrough, BackendTrafficDetails.Source details) {
        return passthrough.byBackend().entrySet().stream()
                .map(entry -> cell(
                        entry.getKey(),
                        entry.getValue(),
                        details.of(entry.getKey(), entry.getValue().serves())))
                .toList();
    }

    private static StatusPageJson.Cell cell(Backend backend, PassedSite.Copy copy, BackendTrafficDetails details) {
        return new StatusPageJson.Cell(
                backend.id().endpoint().toString(),
                backend.node().value(),
                copy.status().word(),
                admin(copy).word(),
                copy.serves(),
                Optional.empty(),
                !copy.chosen(),
                copy.chosen() ? backend.weight().value() : 0,
                Optional.empty(),
                copy.status() == BackendVerdict.Status.DOWN ? Optional.of(copy.why()) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                copy.drained() ? Optional.of(true) : Optional.empty(),
                details.containers(),
                Optional.empty(),
                details.failing(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static ServiceJson.Backend backend(Backend backend, PassedSite.Copy copy, BackendTrafficDetails details) {
        boolean up = copy.status() == BackendVerdict.Status.UP;
        int weight = backend.weight().value();
        return new ServiceJson.Backend(
                backend.id().service().value(),
                backend.id().endpoint().toString(),
                backend.node().value(),
                backend.local(),
                Optional.empty(),
                Optional.empty(),
                up,
                copy.status().word(),
                admin(copy).word(),
                (copy.chosen() ? ServerPlan.Role.ACTIVE : ServerPlan.Role.FALLBACK).word(),
                copy.chosen() ? weight : 0,
                weight,
                Optional.empty(),
                copy.serves(),
                Optional.empty(),
                Optional.empty(),
                copy.why(),
                RULE,
                new ServiceJson.Evidence(0, Optional.empty(), 0, Optional.empty()),
                0,
                Optional.empty(),
                planReason(copy, backend.local()),
                Optional.empty(),
                Optional.empty(),
                details.containers(),
                Optional.empty(),
                details.failing(),
                Optional.empty(),
                Optional.empty());
    }

    private static ServerPlan.Admin admin(PassedSite.Copy copy) {
        if (copy.drained()) {
            return ServerPlan.Admin.DRAIN;
        }
        return copy.status() == BackendVerdict.Status.UP ? ServerPlan.Admin.READY : ServerPlan.Admin.MAINT;
    }

    private static String planReason(PassedSite.Copy copy, boolean local) {
        if (copy.chosen() && copy.status() == BackendVerdict.Status.DOWN) {
            return "this node's connections still go to this copy, but " + copy.why();
        }
        if (copy.chosen()) {
            return (local ? "gets this node's connections" : "gets this node's connections, by TLS passthrough")
                    + (copy.drained() ? ", although it is drained" : "");
        }
        if (copy.drained()) {
            return "drained";
        }
        return copy.status() == BackendVerdict.Status.UP ? "stands by" : "gets no connections";
    }
}
