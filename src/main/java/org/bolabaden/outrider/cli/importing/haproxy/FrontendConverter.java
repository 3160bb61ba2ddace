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
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;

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
    private final FrontendRoutingSimulator simulator;
    private final Map<List<String>, ServiceImportCandidate> services = new LinkedHashMap<>();
    private final Set<String> unserved = new LinkedHashSet<>();

    private FrontendConverter(String file, FrontendRoutingSimulator simulator) {
        this.file = file;
        this.simulator = simulator;
    }

    static List<ImportResult> of(String file, FrontendRoutingSimulator simulator) {
        FrontendConverter converter = new FrontendConverter(file, simulator);
        List<Acl.Host> hostTests = simulator.tests(Acl.Host.class).distinct().toList();
        List<Acl.Path> pathTests = simulator.tests(Acl.Path.class).distinct().toList();
        long ofAPath = SAMPLES_OF_A_PATH * (simulator.tests(Acl.Path.class).count() + WORK_OF_A_SAMPLE);
        long ofAHost = simulator.tests(Acl.class).count() + (pathTests.size() + 1) * ofAPath;
        if ((hostTests.size() + 1) * ofAHost > MAX_WORK) {
            return List.of(converter.leftOut("its ACLs test " + hostTests.size() + " hosts and " + pathTests.size()
                    + " paths, which is too many at once: import it in parts"));
        }
        Map<String, List<String>> samplePaths = SamplePaths.of(pathTests);
        SampleHostnames.of(hostTests).forEach((host, names) -> {
            Map<String, Function<String, RequestSimulationResult>> results = new LinkedHashMap<>();
            names.forEach(name -> results.put(name, simulator.of(name)));
            samplePaths.forEach((path, samples) -> converter.add(candidate(host, path, results, samples)));
        });
        return Stream.concat(converter.drafts(), converter.unserved.stream().map(converter::leftOut))
                .toList();
    }

    private static ServiceImportCandidate candidate(
            String host,
            String path,
            Map<String, Function<String, RequestSimulationResult>> results,
            List<String> samples) {
        RequestSimulationResult main = Objects.requireNonNull(results.get(host)).apply(samples.getFirst());
        ServiceImportCandidate candidate = new ServiceImportCandidate(host, path, main, main.copy());
        results.forEach((name, ofPath) -> samples.forEach(
                sample -> candidate.alsoGets(name.equals(host) ? sample : "the hosts " + name, ofPath.apply(sample))));
        return candidate;
    }

    private void add(ServiceImportCandidate candidate) {
        RequestSimulationResult result = candidate.result();
        Optional<ServiceImportCandidate> wider = SampleHostnames.wider(candidate.host())
                .flatMap(host -> SamplePaths.wider(candidate.path()).map(path -> services.get(List.of(host, path))))
                .filter(Objects::nonNull)
                .findFirst();
        if (wider.isPresent() && wider.get().standsFor(candidate)) {
            wider.get().result().draft().notes.addAll(result.draft().notes);
        } else if (wider.isEmpty() && !result.isServed()) {
            unserved.addAll(result.draft().notes);
        } else {
            if (!result.isServed()) {
                wider.ifPresent(candidate::refuseInside);
            }
            services.put(List.of(candidate.host(), candidate.path()), candidate);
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
                        candidates -> List.of(
                                candidates.getFirst().host().equals("*"),
                                paths(candidates),
                                alike(candidates.getFirst())))
                .stream()
                .map(hosts -> hosts.getFirst()
                        .getFirst()
                        .draft(
                                file,
                                simulator.first(),
                                new RuleScope(
                                        hosts.stream()
                                                .map(candidates ->
                                                        candidates.getFirst().host())
                                                .toList(),
                                        paths(hosts.getFirst()))));
    }

    private static List<Object> alike(ServiceImportCandidate candidate) {
        ImportedServiceDraft draft = candidate.result().draft();
        return List.of(candidate.result().line(), draft.keys, draft.backends, draft.notes);
    }

    private static List<String> paths(List<ServiceImportCandidate> candidates) {
        return candidates.stream()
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
        ProxySection frontend = simulator.first().frontend().section();
        return new ImportResult.LeftOut(HaproxyConfigImporter.place(frontend.name(), file, frontend.number()), reason);
    }
}
