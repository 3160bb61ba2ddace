package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Reads Traefik's lists repeatedly, at a cost that grows with this node's containers and not with the fleet's. Not
 * thread-safe.
 *
 * <p>For a thousand names of other nodes Traefik has three thousand of Outrider's routers, and its API cannot leave
 * them out. But the API can search. So a large Traefik is asked for the entries of each provider except the file
 * provider. It is asked for everything only when a file of the user's has changed, and every two minutes. An entry that
 * has not changed is not parsed again.
 */
public final class TraefikApiListReader {
    private static final String ENTRY_POINTS = "entrypoints";
    private static final String ROUTERS = "http/routers";
    private static final String SERVICES = "http/services";
    private static final String MIDDLEWARES = "http/middlewares";
    private static final Pattern NEW_MATCHER = Pattern.compile("Header|PathRegexp|!HostRegexp|HostRegexp\\(`\\^[^(]");
    // Up to this number of routers, reading them all costs no more than one request for each provider.
    private static final int FEW = 200;
    private static final int MAX_READINGS = 10;
    private static final Duration BETWEEN_WHOLE_READS = Duration.ofMinutes(2);
    // The time until Traefik has loaded a changed file: its providersThrottleDuration, plus reading a large directory.
    private static final Duration TAKES_A_FILE = Duration.ofSeconds(6);

    private final Map<String, ApiList> parsed = new HashMap<>();
    private MemoizedResult<Lists> few = new MemoizedResult<>();
    /**
     * The API's {@code search} values, such as {@code @docker}, with which the routers were last listed. These requests
     * are repeated to detect changes; the set is empty if all routers come from files. There is no set after a
     * reading that is too large to be repeated.
     */
    private Optional<Set<String>> searches = Optional.empty();

    private Optional<Whole> whole = Optional.empty();
    private final MemoizedResult<TraefikConfig> adapted = new MemoizedResult<>();
    private TraefikConfig last = TraefikConfig.EMPTY;

    private final DynamicFileFingerprints fingerprints = new DynamicFileFingerprints();
    private Map<Path, FileAttributesFingerprint> files = Map.of();
    private Deadline filesLoaded = Deadline.now();

    /**
     * The lists of the API.
     *
     * @param routers without Outrider's own
     * @param oldRules true if rules are in the syntax of Traefik 2; empty if no router shows the syntax
     */
    private record Lists(
            List<JsonNode> entryPoints,
            List<JsonNode> routers,
            List<JsonNode> services,
            List<JsonNode> middlewares,
            Optional<Boolean> oldRules) {
        // In one order, a whole reading equals one that was put together provider by provider.
        Lists {
            routers = byName(routers);
            services = byName(services);
            middlewares = byName(middlewares);
        }

        private static List<JsonNode> byName(List<JsonNode> entries) {
            return entries.stream()
                    .sorted(Comparator.comparing(entry -> entry.path("name").asText()))
                    .toList();
        }
    }

    private record Whole(URI from, Deadline stale, Lists lists) {}

    /**
     * Returns Traefik's present configuration, without Outrider's own routers. It is the same instance while nothing
     * has changed.
     *
     * @param overview the overview that Traefik has just returned
     * @param templates these say where Traefik's files are
     * @throws IOException when any list cannot be read, since a partial configuration is of no use
     */
    public TraefikConfig read(TraefikApi api, JsonNode overview, List<NodeSettings.Template> templates)
            throws IOException {
        TraefikConfig read = readOnce(api, overview, templates);
        // The lists come one by one, so a container that stops between two leaves a router with unknown access control.
        for (int readings = 1; !read.isWhole() && readings < MAX_READINGS; readings++) {
            TraefikConfig again = readOnce(api, overview, templates);
            if (again.equals(read)) {
                break;
            }
            read = again;
        }
        return read;
    }

    private TraefikConfig readOnce(TraefikApi api, JsonNode overview, List<NodeSettings.Template> templates)
            throws IOException {
        Lists http = http(api, overview, templates);
        ApiConfigParser.Lists tcp = overview.at("/tcp/routers/total").asInt() == 0
                ? ApiConfigParser.Lists.EMPTY
                : new ApiConfigParser.Lists(
                        withoutOurs(list(api, "tcp/routers", "")),
                        list(api, "tcp/services", ""),
                        list(api, "tcp/middlewares", ""));
        last = adapted.of(
                List.of(http, tcp),
                () -> ApiConfigParser.read(
                        http.entryPoints(),
                        new ApiConfigParser.Lists(http.routers(), http.services(), http.middlewares()),
                        tcp,
                        http.oldRules(),
                        last));
        return last;
    }

    private static List<JsonNode> withoutOurs(List<JsonNode> routers) {
        return routers.stream().filter(router -> !TraefikApi.isOurs(router)).toList();
    }

    private Lists http(TraefikApi api, JsonNode overview, List<NodeSettings.Template> templates) throws IOException {
        Optional<Whole> before = whole;
        searches = Optional.empty();
        // A Traefik that fails or has few routers may be restarting with other settings, so the last full reading is
        // dropped.
        whole = Optional.empty();
        if (overview.at("/http/routers/total").asInt() <= FEW
                || DynamicConfigFileReader.outputs(templates).isEmpty()) {
            searches = Optional.of(Set.of(""));
            List<JsonNode> routers = list(api, ROUTERS, "");
            List<JsonNode> services = list(api, SERVICES, "");
            List<JsonNode> middlewares = list(api, MIDDLEWARES, "");
            List<JsonNode> entryPoints = list(api, ENTRY_POINTS, "");
            return few.of(
                    List.of(entryPoints, routers, services, middlewares),
                    () -> all(entryPoints, routers, services, middlewares));
        }
        forgetListsOfFew();
        boolean edited = hasEditedFiles(templates);
        if (edited
                || before.filter(known -> known.from().equals(api.base())
                                && !known.stale().hasPassed())
                        .isEmpty()) {
            Deadline stale = Deadline.after(BETWEEN_WHOLE_READS);
            Lists lists =
                    all(list(api, ENTRY_POINTS, ""), api.list(ROUTERS), api.list(SERVICES), api.list(MIDDLEWARES));
            whole = Optional.of(new Whole(api.base(), stale, lists));
            return lists;
        }
        Lists known = before.orElseThrow().lists();
        Set<String> providers = providers(overview, known);
        Lists lists = new Lists(
                known.entryPoints(),
                renewed(api, ROUTERS, known.routers(), providers),
                renewed(api, SERVICES, known.services(), providers),
                renewed(api, MIDDLEWARES, known.middlewares(), providers),
                known.oldRules());
        whole = before.map(read -> new Whole(read.from(), read.stale(), lists));
        searches = Optional.of(providers.stream().map("@"::concat).collect(Collectors.toSet()));
        return lists;
    }

    /**
     * Returns true if Traefik's routers may have changed since the last reading. This takes one request where a reading
     * takes four.
     */
    public boolean mayHaveChanged(TraefikApi api, List<NodeSettings.Template> templates) {
        try {
            for (String search : searches.orElse(Set.of())) {
                if (kept(ROUTERS, search).hasChanged(api)) {
                    return true;
                }
            }
            return searches.isEmpty() || hasEditedFiles(templates);
        } catch (IOException gone) {
            return true;
        }
    }

    /** Every large Traefik was small once, before it had loaded Outrider's files. */
    private void forgetListsOfFew() {
        few = new MemoizedResult<>();
        List.of(ROUTERS, SERVICES, MIDDLEWARES).forEach(parsed::remove);
    }

    boolean dependOnDockerAlone(JsonNode overview, List<NodeSettings.Template> templates) {
        Set<String> providers = new TreeSet<>();
        overview.path("providers").forEach(name -> providers.add(name.asText().toLowerCase(Locale.ROOT)));
        return providers.equals(Set.of("docker", TraefikApi.FILE))
                && !DynamicConfigFileReader.outputs(templates).isEmpty()
                && !hasEditedFiles(templates);
    }

    private boolean hasEditedFiles(List<NodeSettings.Template> templates) {
        Map<Path, FileAttributesFingerprint> before = files;
        files = fingerprints.take(templates, Instant.now());
        if (!files.equals(before)) {
            filesLoaded = Deadline.after(TAKES_A_FILE);
        }
        return !filesLoaded.hasPassed();
    }

    private static Lists all(
            List<JsonNode> entryPoints, List<JsonNode> routers, List<JsonNode> services, List<JsonNode> middlewares) {
        return new Lists(
                entryPoints,
                withoutOurs(routers),
                services,
                // Leave out Outrider's hop middlewares. There are two for each host name of another node, and no router
                // of the user's uses them.
                middlewares.stream()
                        .filter(one -> !one.path("name").asText().startsWith(":hop"))
                        .toList(),
                oldRules(routers));
    }

    /**
     * Finds Traefik's default rule syntax, which the API fills in for routers that name none. Outrider's routers with
     * matchers of Traefik 3 are ignored, since they may name their own syntax.
     */
    private static Optional<Boolean> oldRules(List<JsonNode> routers) {
        List<JsonNode> ours = routers.stream()
                .filter(TraefikApi::isOurs)
                .filter(router ->
                        !NEW_MATCHER.matcher(router.path("rule").asText()).find())
                .toList();
        Predicate<JsonNode> isOld = router -> router.path("ruleSyntax").asText().equals("v2");
        return ours.isEmpty()
                ? routers.stream()
                        .filter(router -> !provider(router).equals(TraefikApi.INTERNAL) && !TraefikApi.isOurs(router))
                        .findFirst()
                        .map(isOld::test)
                : Optional.of(ours.stream().anyMatch(isOld));
    }

    /** Returns the providers whose entries can change although no file has changed. */
    private static Set<String> providers(JsonNode overview, Lists known) {
        Set<String> providers = new TreeSet<>();
        overview.path("providers").forEach(name -> providers.add(name.asText().toLowerCase(Locale.ROOT)));
        known.routers().forEach(router -> providers.add(provider(router)));
        providers.removeAll(Set.of(TraefikApi.FILE, TraefikApi.INTERNAL));
        return providers;
    }

    private List<JsonNode> renewed(TraefikApi api, String path, List<JsonNode> known, Set<String> providers)
            throws IOException {
        List<JsonNode> entries = new ArrayList<>(known);
        entries.removeIf(entry -> providers.contains(provider(entry)));
        for (String provider : providers) {
            list(api, path, "@" + provider).stream()
                    .filter(entry -> provider(entry).equals(provider))
                    .forEach(entries::add);
        }
        return entries;
    }

    private List<JsonNode> list(TraefikApi api, String path, String search) throws IOException {
        return kept(path, search).read(api);
    }

    private ApiList kept(String path, String search) {
        return parsed.computeIfAbsent(path + search, _ -> new ApiList(path, search));
    }

    private static String provider(JsonNode entry) {
        return entry.path("provider").asText();
    }
}
