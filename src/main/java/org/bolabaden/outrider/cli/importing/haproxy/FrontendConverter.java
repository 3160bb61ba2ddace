package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;

/**
 * Converts the rules at one port of a haproxy.cfg, or at a pair of HTTP and HTTPS ports, into services. Pure.
 *
 * <p>HAProxy takes the first rule that holds, and services.yaml the closest host and the longest path. So no rule is
 * translated by itself. Sample requests for every host and path that a rule names are walked through all rules, from
 * the widest place to the closest. A place (a host and a path) becomes a service if HAProxy treats its requests
 * differently from those of the service that would otherwise get them.
 */
final class FrontendConverter {
    /** The work grows with hosts, paths and rules, and is limited to what takes a few seconds. */
    private static final long MAX_WORK = 10_000_000;

    private static final int WORK_OF_A_SAMPLE = 30;
    private static final int SAMPLES_OF_A_PATH = 4;

    private final String file;
    private final FrontendRoutingSimulator entryPoint;
    private final Map<List<String>, ServiceImportCandidate> services = new LinkedHashMap<>();
    private final Set<String> unserved = new LinkedHashSet<>();

    private FrontendConverter(String file, FrontendRoutingSimulator entryPoint) {
        this.file = file;
        this.entryPoint = entryPoint;
    }

    static List<ImportResult> of(String file, FrontendRoutingSimulator entryPoint) {
        FrontendConverter made = new FrontendConverter(file, entryPoint);
        List<Acl.Host> hostTests = entryPoint.tests(Acl.Host.class).distinct().toList();
        List<Acl.Path> pathTests = entryPoint.tests(Acl.Path.class).distinct().toList();
        long ofAPath = SAMPLES_OF_A_PATH * (entryPoint.tests(Acl.Path.class).count() + WORK_OF_A_SAMPLE);
        long ofAHost = entryPoint.tests(Acl.class).count() + (pathTests.size() + 1) * ofAPath;
        if ((hostTests.size() + 1) * ofAHost > MAX_WORK) {
            return List.of(made.leftOut("its ACLs test " + hostTests.size() + " hosts and " + pathTests.size()
                    + " paths, which is too many at once: import it in parts"));
        }
        Map<String, List<String>> samplePaths = SamplePaths.of(pathTests);
        SampleHostnames.of(hostTests).forEach((host, names) -> {
            Map<String, Function<String, RequestSimulationResult>> fates = new LinkedHashMap<>();
            names.forEach(name -> fates.put(name, entryPoint.of(name)));
            samplePaths.forEach((path, samples) -> made.add(place(host, path, fates, samples)));
        });
        return Stream.concat(made.drafts(), made.unserved.stream().map(made::leftOut))
                .toList();
    }

    private static ServiceImportCandidate place(
            String host,
            String path,
            Map<String, Function<String, RequestSimulationResult>> fates,
            List<String> samples) {
        RequestSimulationResult main = Objects.requireNonNull(fates.get(host)).apply(samples.getFirst());
        ServiceImportCandidate place = new ServiceImportCandidate(host, path, main, main.copy());
        fates.forEach((name, ofPath) -> samples.forEach(
                sample -> place.alsoGets(name.equals(host) ? sample : "the hosts " + name, ofPath.apply(sample))));
        return place;
    }

    private void add(ServiceImportCandidate place) {
        RequestSimulationResult fate = place.fate();
        Optional<ServiceImportCandidate> wider = SampleHostnames.wider(place.host())
                .flatMap(host -> SamplePaths.wider(place.path()).map(path -> services.get(List.of(host, path))))
                .filter(Objects::nonNull)
                .findFirst();
        if (wider.isPresent() && wider.get().standsFor(place)) {
            wider.get().fate().draft().notes.addAll(fate.draft().notes);
        } else if (wider.isEmpty() && !fate.isServed()) {
            unserved.addAll(fate.draft().notes);
        } else {
            if (!fate.isServed()) {
                wider.ifPresent(place::refuseInside);
            }
            services.put(List.of(place.host(), place.path()), place);
        }
    }

    /**
     * Returns the services for services.yaml. Hosts are merged into one service if they have the same paths and HAProxy
     * treats their requests alike.
     */
    private Stream<ImportResult> drafts() {
        Collection<List<ServiceImportCandidate>> ofHosts = grouped(
                services.values().stream(),
                one -> List.of(one.host(), one.path().isEmpty(), alike(one)));
        return grouped(
                        ofHosts.stream(),
                        places ->
                                List.of(places.getFirst().host().equals("*"), paths(places), alike(places.getFirst())))
                .stream()
                .map(hosts -> hosts.getFirst()
                        .getFirst()
                        .draft(
                                file,
                                entryPoint.first(),
                                new RuleScope(
                                        hosts.stream()
                                                .map(places -> places.getFirst().host())
                                                .toList(),
                                        paths(hosts.getFirst()))));
    }

    private static List<Object> alike(ServiceImportCandidate place) {
        ImportedServiceDraft draft = place.fate().draft();
        return List.of(place.fate().line(), draft.keys, draft.backends, draft.notes);
    }

    private static List<String> paths(List<ServiceImportCandidate> places) {
        return places.stream()
                .map(ServiceImportCandidate::path)
                .filter(path -> !path.isEmpty())
                .map(path -> path.equals("$") ? "/$" : path)
                .toList();
    }

    private static <T> Collection<List<T>> grouped(Stream<T> items, Function<T, Object> key) {
        return items.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private ImportResult leftOut(String reason) {
        ProxySection frontend = entryPoint.first().frontend().section();
        return new ImportResult.LeftOut(HaproxyConfigImporter.place(frontend.name(), file, frontend.number()), reason);
    }
}
