package org.bolabaden.outrider.core.report.overview;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.plan.Plan;

/** Tells which host names belong to which services. Pure. */
public final class ServiceHostNameIndex {

    private ServiceHostNameIndex() {}

    /** Returns the host names of a service, without its patterns. */
    public static Stream<String> of(Service service) {
        return service.route()
                .map(route -> Stream.of(route.host().text()))
                .orElseGet(() -> service.hosts().stream()
                        .filter(host -> service.section() == RegistrySection.HTTP && !host.isWild())
                        .map(HostPattern::text));
    }

    /** Returns the services of each host, the passthrough names included. */
    public static Map<String, List<Service>> of(Plan plan) {
        Map<String, List<Service>> all = new LinkedHashMap<>();
        BiConsumer<String, Service> add = (host, service) ->
                all.computeIfAbsent(host, _ -> new ArrayList<>()).add(service);
        plan.services()
                .values()
                .forEach(planned -> of(planned.service()).forEach(host -> add.accept(host, planned.service())));
        plan.fleet().passthrough().forEach(passthrough -> add.accept(passthrough.host(), passthrough.service()));
        return all;
    }
}
