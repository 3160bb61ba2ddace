package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.UserDynamicFile;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * Compares the user's files with the routers that Traefik has. One file that Traefik cannot use makes it ignore every
 * later change of the directory, so that it would not follow the next failover either. Pure.
 */
public record UnloadedTraefikFileDetector(NodeName self, List<UserDynamicFile> files, TraefikConfig traefik) {

    private static final String STOPS_ALL =
            " Until then, Traefik ignores all changes in that directory, including Outrider's.";

    /** Returns a fault for each file that Traefik refuses, and for each host that a file names and Traefik lacks. */
    public List<SiteRequestPathFault> all() {
        if (files.isEmpty()) {
            return List.of();
        }
        Set<String> loaded = Stream.concat(
                        traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream())
                .flatMap(router -> Rule.readOrGuess(router.ruleText()).hosts().stream())
                .collect(Collectors.toSet());
        Optional<UserDynamicFile> broken =
                files.stream().filter(file -> file.brokenLine().isPresent()).findFirst();
        List<SiteRequestPathFault> faults = new ArrayList<>();
        for (UserDynamicFile file : files) {
            List<String> missing =
                    file.hosts().stream().filter(host -> !loaded.contains(host)).toList();
            boolean isBroken = file.brokenLine().isPresent();
            missing.forEach(host -> faults.add(new SiteRequestPathFault(
                    host,
                    (isBroken ? Optional.of(file) : broken)
                            .map(one -> invalid(one, true))
                            .orElseGet(() -> notLoaded(file)))));
            if (isBroken && missing.isEmpty()) {
                faults.add(new SiteRequestPathFault(String.valueOf(file.path().getFileName()), invalid(file, false)));
            }
        }
        return faults.isEmpty() ? withoutRouters().stream().toList() : faults;
    }

    /**
     * Finds the file to blame while no router is missing. One with an error comes before those that only wait behind
     * it.
     */
    private Optional<SiteRequestPathFault> withoutRouters() {
        return first(this::error).or(() -> first(this::missing));
    }

    private Optional<SiteRequestPathFault> first(Function<UserDynamicFile, Optional<String>> finder) {
        return files.stream()
                .flatMap(file -> finder.apply(file).map(why -> refused(file, why)).stream())
                .findFirst();
    }

    private Optional<String> error(UserDynamicFile file) {
        return file.emptySection()
                .map(path -> "has the empty section " + path)
                .or(() -> file.unknownKey()
                        .filter(_ -> !knowsNewerKeys())
                        .map(path -> "has the unknown key " + quotable(path)));
    }

    private static String quotable(String path) {
        return Stream.of(path.split("\\.", -1)).map(ConfigExcerptRedactor::part).collect(Collectors.joining("."));
    }

    /** A key that Outrider does not know is no error beside a Traefik that shows such keys itself. */
    private boolean knowsNewerKeys() {
        return Stream.of(traefik.http(), traefik.tcp())
                .<Map<String, ? extends ConfigElement>>flatMap(
                        all -> Stream.of(all.routers(), all.services(), all.middlewares()))
                .anyMatch(elements -> elements.values().stream()
                        .anyMatch(one -> one.provider().equals(FileConfigParser.PROVIDER)
                                && !one.unknownKeys().isEmpty()));
    }

    private Optional<String> missing(UserDynamicFile file) {
        return file.defined().stream()
                .filter(name -> !name.startsWith(":"))
                .filter(name -> !traefik.http().middlewares().containsKey(name)
                        && !traefik.http().services().containsKey(name))
                .findFirst()
                .map(name -> "defines " + name + ", which Traefik has not loaded");
    }

    private SiteRequestPathFault refused(UserDynamicFile file, String why) {
        return new SiteRequestPathFault(
                String.valueOf(file.path().getFileName()),
                new RequestPathStepFault(
                        RequestPathStep.OWNER_ROUTER,
                        "invalid_file",
                        "an error that stops Traefik's file provider",
                        file.path() + " on " + self + " " + why,
                        "Fix the error that Traefik's log reports, or remove the file." + STOPS_ALL,
                        false));
    }

    private RequestPathStepFault invalid(UserDynamicFile file, boolean outage) {
        int line = file.brokenLine().orElse(0);
        return new RequestPathStepFault(
                RequestPathStep.OWNER_ROUTER,
                "invalid_file",
                outage ? "a router that Traefik has not loaded" : "an error that stops Traefik's file provider",
                file.path() + (line == 0 ? "" : ":" + line) + " on " + self + " is not valid " + file.format(),
                "Correct that file, or remove it." + STOPS_ALL,
                outage);
    }

    private RequestPathStepFault notLoaded(UserDynamicFile file) {
        return new RequestPathStepFault(
                RequestPathStep.OWNER_ROUTER,
                "file_not_loaded",
                "a router that Traefik has not loaded",
                file.path() + " on " + self + " defines a router for this host, but Traefik has not loaded it",
                "Fix the error that Traefik's log reports. Common errors are an empty section such as 'middlewares:"
                        + " {}', an unknown key, and a router's name that another file has too." + STOPS_ALL,
                true);
    }
}
