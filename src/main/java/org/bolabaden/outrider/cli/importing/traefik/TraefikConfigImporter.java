package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.LeftOut;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.core.config.load.RegistryTextValidator;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** Finds the services of one Traefik in its files, its containers and its API together. */
public final class TraefikConfigImporter {
    private TraefikConfigImporter() {}

    /**
     * Returns a result for each router and each container.
     *
     * @param unread the parts of the files that were not read and may hold further routers
     */
    public static List<ImportResult> read(
            List<TraefikConfigTree> statics,
            List<TraefikConfigSource> dynamics,
            List<Container> containers,
            List<String> unread,
            RunningTraefikConfig running,
            String node) {
        ImportedTraefikStaticConfig settings = ImportedTraefikStaticConfig.read(statics, containers, running);
        List<TraefikConfigSource> written = Stream.concat(
                        containers.stream().map(one -> ContainerLabelConverter.read(one, node, settings, running)),
                        dynamics.stream())
                .toList();
        Set<String> names = written.stream()
                .flatMap(TraefikConfigImporter::routers)
                .map(Router::name)
                .collect(Collectors.toSet());
        TraefikConfigSource api = running.source(names);
        MergedTraefikSources sources = new MergedTraefikSources(settings, written, api);
        List<ConvertedRouter> routers = placed(Stream.concat(written.stream(), Stream.of(api))
                .flatMap(source -> routers(source).map(router -> RouterReader.read(sources, source, router)))
                .toList());
        RoutePrecedenceCheck.compare(routers);
        List<ImportResult> found = new ArrayList<>();
        for (ConvertedRouter router : routers) {
            unread.forEach(router.draft()::close);
            found.add(router.isImported() ? router.draft() : leftOut(router));
        }
        written.forEach(source -> found.addAll(
                source.others().stream().map(one -> closed(one, unread)).toList()));
        unread.forEach(what -> found.add(new LeftOut("could not be imported", what)));
        if (routers.stream().anyMatch(ConvertedRouter::isImported)) {
            found.addAll(settings.unseen(!dynamics.isEmpty() || !running.equals(RunningTraefikConfig.NONE)));
        }
        return found.stream().distinct().toList();
    }

    private static Stream<Router> routers(TraefikConfigSource source) {
        return Stream.of(source.config().http(), source.config().tcp())
                .flatMap(routing -> routing.routers().values().stream());
    }

    /**
     * Excludes from the import each router whose service would be invalid in services.yaml. Of several routers for one
     * host and path only one is imported: preferably at a public entry point, then with TLS, then of highest priority.
     */
    private static List<ConvertedRouter> placed(List<ConvertedRouter> routers) {
        Map<String, ConvertedRouter> owners = new HashMap<>();
        List<ConvertedRouter> placed = new ArrayList<>();
        for (ConvertedRouter router : routers.stream()
                .sorted(Comparator.comparing((ConvertedRouter one) -> one.entryPoints().stream()
                                .noneMatch(at -> at.limit().isEmpty()))
                        .thenComparing(
                                one -> one.entryPoints().stream().limit(1).noneMatch(RouterEntryPoint::tls))
                        .thenComparing(Comparator.comparingLong(ConvertedRouter::priority)
                                .reversed()))
                .toList()) {
            Optional<String> reason = !router.isImported()
                    ? Optional.empty()
                    : error(router.draft())
                            .or(() -> places(router)
                                    .flatMap(place -> Optional.ofNullable(owners.get(place)).stream())
                                    .findFirst()
                                    .map(first -> first.name() + " matches the same requests"
                                            + (first.sharesServers(router)
                                                            && first.draft()
                                                                    .keys
                                                                    .equals(router.draft().keys)
                                                    ? ""
                                                    : ", with other settings")));
            placed.add(reason.map(router::leave).orElse(router));
            if (placed.getLast().isImported()) {
                places(router).forEach(place -> owners.put(place, router));
            }
        }
        return placed;
    }

    private static Stream<String> places(ConvertedRouter router) {
        RuleScope scope = router.draft().scope;
        return router.isTcp()
                ? Stream.of(
                        "tcp " + router.router().shortName() + router.router().ruleText())
                : scope.hosts().stream()
                        .flatMap(host -> scope.paths().isEmpty()
                                ? Stream.of(host)
                                : scope.paths().stream().map(host::concat));
    }

    /**
     * Returns the error in a draft's hosts, paths or backends. An error in another key only drops that key and makes
     * the service refuse all clients, when the text is written.
     */
    private static Optional<String> error(ImportedServiceDraft draft) {
        ObjectNode keys = draft.under("a").retain("hosts", "sni", "paths", "backends");
        if (draft.isTcp()) {
            keys.put("port", 1);
        }
        return RegistryTextValidator.error((draft.isTcp() ? "tcp" : "http") + ": {a: " + keys + "}");
    }

    private static ImportResult leftOut(ConvertedRouter converted) {
        List<String> middlewares = converted.router().middlewares().stream()
                .map(name -> name.replaceFirst("@(file|docker)$", ""))
                .toList();
        String router = converted.router().shortName().replaceFirst("@[^@]*$", "");
        boolean named = converted.name().equals(converted.draft().from());
        String with = middlewares.isEmpty() ? "" : "with " + String.join(", ", middlewares);
        String which = named ? with : ("router " + router + " " + with).strip();
        return new LeftOut(
                converted.draft().from(),
                converted.leftOut().orElseThrow() + (which.isEmpty() ? "" : " (" + which + ")"));
    }

    private static ImportResult closed(ImportResult result, List<String> unread) {
        return result instanceof ImportResult.ByPort one
                ? new ImportResult.ByPort(
                        one.from(),
                        one.name(),
                        one.published(),
                        one.backend(),
                        Stream.concat(one.closedBy().stream(), unread.stream()).toList())
                : result;
    }
}
