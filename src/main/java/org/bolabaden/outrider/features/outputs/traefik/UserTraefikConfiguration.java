package org.bolabaden.outrider.features.outputs.traefik;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigNameIndex;

/**
 * What the planner knows of Traefik's configuration, apart from Outrider's own files.
 *
 * @param version its release; empty if not known
 * @param oldRules true if rules are in the syntax of Traefik 2 unless they say otherwise; empty if not known
 * @param routers the user's
 * @param middlewares by full name
 * @param all true if Traefik's API told it, so that nothing is missing
 * @param entryPoints what its entry points mean for Outrider's routers
 * @param takenNames the names in the user's files that Outrider's file could have too: see
 *     {@link RouterCoexistenceRules#takenNames}
 */
public record UserTraefikConfiguration(
        Optional<TraefikVersion> version,
        Optional<Boolean> oldRules,
        List<UserDefinedRouter> routers,
        Map<String, Middleware> middlewares,
        boolean all,
        EntryPointDefaults entryPoints,
        Set<String> takenNames) {
    static final UserTraefikConfiguration UNKNOWN = new UserTraefikConfiguration(
            Optional.empty(), Optional.empty(), List.of(), Map.of(), false, EntryPointDefaults.UNKNOWN, Set.of());

    public UserTraefikConfiguration {
        routers = List.copyOf(routers);
        middlewares = Map.copyOf(middlewares);
    }

    /** Combines the configuration that the API showed with the further definitions in the user's files. */
    public static UserTraefikConfiguration of(TraefikSnapshot snapshot, NodeSettings.Traefik traefik) {
        UserTraefikConfiguration files = of(snapshot.files(), Optional.empty(), traefik, false);
        return snapshot.running()
                .map(api -> files.certain().with(of(api, snapshot.version(), traefik, true)))
                .orElse(files);
    }

    static UserTraefikConfiguration of(
            TraefikConfig config, Optional<TraefikVersion> version, NodeSettings.Traefik traefik, boolean all) {
        return new UserTraefikConfiguration(
                version,
                config.oldRules(),
                NestedRouterFlattener.of(config, traefik),
                config.http().middlewares(),
                all,
                EntryPointDefaults.of(config, traefik),
                // The API also shows the middlewares that Outrider itself has defined under these names.
                all ? Set.of() : takenNames(config));
    }

    private static Set<String> takenNames(TraefikConfig files) {
        Stream<String> middlewares = RouterCoexistenceRules.OFFERED_MIDDLEWARES.stream()
                .filter(name -> !files.unreadableFiles().isEmpty()
                        || files.http()
                                .middlewares()
                                .containsKey(ConfigElement.qualified(name, FileConfigParser.PROVIDER)));
        // The name of a discovered service begins with a full host name, so it has a dot.
        Stream<String> likeHosts = Stream.concat(
                        files.http().routers().keySet().stream(), files.http().services().keySet().stream())
                .map(DynamicConfigNameIndex::localName)
                .filter(name -> name.contains("."));
        return Stream.concat(middlewares, likeHosts).collect(Collectors.toSet());
    }

    /**
     * Drops the routers of a user's own template, which the API shows like those of the other files. A catch-all without
     * access control stays, since it may take sites.
     */
    UserTraefikConfiguration withoutRendered(TraefikConfig files) {
        List<UserDefinedRouter> others = routers.stream()
                .filter(router -> !router.name().endsWith("@" + FileConfigParser.PROVIDER)
                        || files.http().routers().containsKey(router.name().replaceFirst(" > .*", ""))
                        || files.tcp().routers().containsKey(router.name().replaceFirst(".* ", ""))
                        || (router.isCatchAll() && !protects(router)))
                .toList();
        return new UserTraefikConfiguration(version, oldRules, others, middlewares, all, entryPoints, takenNames);
    }

    /** Drops the routers that were guessed from unreadable files. */
    private UserTraefikConfiguration certain() {
        return new UserTraefikConfiguration(
                version,
                oldRules,
                routers.stream().filter(router -> !router.isGuessed()).toList(),
                middlewares,
                all,
                entryPoints,
                takenNames);
    }

    /**
     * Merges two views of Traefik. The other view wins where two elements have one name, and supplies the entry points.
     */
    private UserTraefikConfiguration with(UserTraefikConfiguration other) {
        Map<String, UserDefinedRouter> both = new LinkedHashMap<>();
        routers.forEach(router -> both.put(router.name(), router));
        other.routers.forEach(router -> both.put(router.name(), router));
        Map<String, Middleware> defined = new HashMap<>(middlewares);
        defined.putAll(other.middlewares);
        return new UserTraefikConfiguration(
                version.or(other::version),
                oldRules.or(other::oldRules),
                List.copyOf(both.values()),
                defined,
                all || other.all,
                other.entryPoints,
                takenNames);
    }

    /** Returns true if one of these middlewares, or a part of one, may keep a client out. */
    public boolean protects(List<String> names) {
        return RouterChainResolver.flatten(Protocol.HTTP, middlewares, names).stream()
                .anyMatch(Middleware::controlsAccess);
    }

    /** Returns true if one of these middlewares, or a part of one, is known to ask for a login. */
    boolean authenticates(List<String> names) {
        return accessControls(names).anyMatch(kind -> kind.matches("(basic|digest|forward)auth"));
    }

    /** Returns true if these middlewares have each kind of access control that the others have. */
    boolean covers(List<String> names, List<String> others) {
        return accessControls(others).allMatch(accessControls(names).collect(Collectors.toSet())::contains);
    }

    /** Each plugin is a kind of its own, and so is each middleware that is not defined. */
    private Stream<String> accessControls(List<String> names) {
        return RouterChainResolver.flatten(Protocol.HTTP, middlewares, names).stream()
                .filter(Middleware::controlsAccess)
                .map(middleware -> switch (middleware.type()) {
                    case Middleware.UNKNOWN -> "?" + middleware.name();
                    case "plugin" -> "plugin " + middleware.settings().keys();
                    default -> middleware.type();
                });
    }

    /** Returns true if the router may keep a client out. */
    public boolean protects(UserDefinedRouter router) {
        return router.ownTls() || protects(router.middlewares());
    }

    /** Returns true if one of these middlewares is a redirect. */
    boolean redirects(List<String> names) {
        return names.stream()
                .map(middlewares::get)
                .anyMatch(middleware -> middleware != null && middleware.redirects());
    }
}
