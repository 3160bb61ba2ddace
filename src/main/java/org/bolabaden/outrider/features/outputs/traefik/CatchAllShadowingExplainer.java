package org.bolabaden.outrider.features.outputs.traefik;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.fleet.traefik.DynamicConfigFileReader;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.traefik.UserDefinedRouter.Overlap;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Names the catch-alls that take sites from one output, each with the line to change. It judges the file's text,
 * so it also holds for the user's own template, and for a catch-all that stands in the template itself.
 */
final class CatchAllShadowingExplainer {
    private static final int MAX_NAMED = 3;
    private static final int MAX_NAME = 200;

    private final Template template;
    private final MemoizedResult<List<Cause>> last = new MemoizedResult<>();

    CatchAllShadowingExplainer(Template template) {
        this.template = template;
    }

    List<Cause> of(
            Supplier<String> rendered,
            NodeSettings settings,
            Collection<Service> services,
            UserTraefikConfiguration userConfig) {
        if (template.isBuiltin() && catchAlls(userConfig).findAny().isEmpty()) {
            return List.of();
        }
        String text = rendered.get();
        if (!text.contains("routers")) {
            return List.of();
        }
        Map<Path, String> beside = new LinkedHashMap<>();
        DynamicConfigFileReader.beside(template.output(), settings.stateDir())
                .forEach(file -> beside.put(file, text(file)));
        return last.of(
                List.of(text, beside, settings, services, userConfig),
                () -> find(text, beside, settings.traefik(), services, userConfig));
    }

    private List<Cause> find(
            String text,
            Map<Path, String> beside,
            NodeSettings.Traefik traefik,
            Collection<Service> services,
            UserTraefikConfiguration userConfig) {
        TraefikConfig files = beside.entrySet().stream()
                .map(file -> FileConfigParser.read(file.getKey().toString(), file.getValue()))
                .reduce(FileConfigParser.read(template.output().toString(), text), TraefikConfig::with);
        UserTraefikConfiguration inFiles = UserTraefikConfiguration.of(files, Optional.empty(), traefik, false);
        SitesShadowedByCatchAll sites = new SitesShadowedByCatchAll(inFiles.routers(), services);
        // A built-in template leaves a router out only on purpose, and says why.
        List<String> unrouted = template.isBuiltinOrCopy() ? List.of() : sites.withoutRouter();
        return catchAlls(userConfig.all() ? userConfig : inFiles)
                .flatMap(router -> Stream.of(Stream.concat(sites.below(router).stream(), unrouted.stream())
                                .distinct()
                                .toList())
                        .filter(taken -> !taken.isEmpty())
                        .map(taken -> cause(router, taken, remedy(router, beside, unrouted))))
                .toList();
    }

    /**
     * A catch-all with access control is meant to come first, and {@link RouterCoexistencePlanner} leaves the hosts to
     * it.
     */
    private static Stream<UserDefinedRouter> catchAlls(UserTraefikConfiguration configuration) {
        return configuration.routers().stream()
                .filter(router -> router.priority() > RouterCoexistencePlanner.LAST && router.isCatchAll())
                .filter(router -> router.overlap() != Overlap.NONE && !configuration.protects(router));
    }

    private String remedy(UserDefinedRouter router, Map<Path, String> beside, List<String> unrouted) {
        return "Give that router 'priority: 1'"
                + place(router, beside).map(" at "::concat).orElse("") + "."
                + (unrouted.isEmpty()
                        ? ""
                        : " " + template.input() + " also defines no router for " + unrouted.getFirst()
                                + "; 'outrider template traefik-http' prints a template that does.");
    }

    private static Cause cause(UserDefinedRouter router, List<String> taken, String remedy) {
        boolean certain = router.overlap() == Overlap.ALL;
        int more = taken.size() - MAX_NAMED;
        String title = PrintableText.line(router.shown(), MAX_NAME) + (certain ? " takes" : " may take")
                + " the requests for "
                + String.join(", ", taken.stream().limit(MAX_NAMED).toList())
                + (more > 0 ? " and " + more + " more" : "");
        String why = router.isRankedByLength()
                ? "it is a catch-all with no priority or 0, so Traefik ranks it by the length of its rule"
                : "it is a catch-all with the priority " + router.priority();
        return certain
                ? Cause.ofOutage(CauseKind.CATCH_ALL, router.name(), title, why, remedy, taken)
                : Cause.of(CauseKind.CATCH_ALL, router.name(), title, why, remedy);
    }

    /** Returns the file and line at which the router begins. */
    private Optional<String> place(UserDefinedRouter router, Map<Path, String> beside) {
        Map<Path, String> files = new LinkedHashMap<>(beside);
        if (!template.isBuiltin()) {
            files.put(Path.of(template.input()), text(Path.of(template.input())));
        }
        String name = router.name().replace("@" + FileConfigParser.PROVIDER, "");
        Pattern key = Pattern.compile("(^|[\\s{,.\"'])" + Pattern.quote(name) + "[\"']?\\s*[:\\]]");
        return files.entrySet().stream()
                .flatMap(file -> {
                    List<String> lines = file.getValue().lines().toList();
                    return IntStream.range(0, lines.size())
                            .dropWhile(index -> !lines.get(index).contains("routers"))
                            .filter(index -> key.matcher(lines.get(index)).find())
                            .mapToObj(index -> file.getKey() + ":" + (index + 1));
                })
                .findFirst();
    }

    static String text(Path file) {
        try {
            return FileContent.read(file).map(FileContent::text).orElse("");
        } catch (IOException reportedElsewhere) {
            return "";
        }
    }
}
