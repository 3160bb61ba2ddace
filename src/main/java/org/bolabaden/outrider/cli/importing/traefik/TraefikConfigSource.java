package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.LeftOut;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * The configuration that one file, one container or the API gives to Traefik.
 *
 * @param origin gives for a router's name the place where the user finds it
 * @param tree the raw keys, needed for {@code serversTransports}, which {@code config} lacks
 * @param closedBy the reasons why every service imported from this source must refuse all clients
 * @param unreachable why other nodes cannot reach a service's server, by the service's full name
 * @param absent why its routers are not imported, although they may take requests
 * @param others the import's results for this source that do not come from routers
 */
public record TraefikConfigSource(
        UnaryOperator<String> origin,
        TraefikConfig config,
        TraefikConfigTree tree,
        List<String> closedBy,
        Map<String, String> unreachable,
        Optional<String> absent,
        List<ImportResult> others) {
    private static final String SECTIONS = "http.routers http.services http.middlewares http.serversTransports"
            + " tcp.routers tcp.services tcp.middlewares tcp.serversTransports";

    /** Reads the source of one dynamic file. */
    public static TraefikConfigSource ofFile(String file, TraefikConfigTree tree) {
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(tree);
        List<ImportResult> others = keys.dropped("udp tls.certificates tls.stores tls.options").stream()
                .<ImportResult>map(section -> new LeftOut(
                        section + " (" + file + ")",
                        "services.yaml has no equivalent, so keep this section in Traefik's file provider"))
                .toList();
        TraefikConfig config = FileConfigParser.of(tree, FileConfigParser.PROVIDER);
        List<String> unknown = unknownKeys(keys, config).stream()
                .map(key -> "the unknown key " + key + " in " + file)
                .toList();
        return new TraefikConfigSource(
                router -> router.replaceFirst("@file$", "") + " (" + file + ")",
                config,
                tree,
                unknown,
                Map.of(),
                Optional.empty(),
                others);
    }

    /**
     * Returns true if this configuration came from Traefik's API, and so has no parsed file or labels. It is also true
     * for a container that Traefik ignores, but that defines nothing.
     */
    boolean isOfApi() {
        return tree.node().isMissingNode();
    }

    /**
     * Returns the unknown keys of a source. Traefik refuses a whole file, or all labels of a container, for a key that
     * it does not know; but a newer Traefik may know it.
     */
    static List<String> unknownKeys(UnconvertedKeyTracker root, TraefikConfig config) {
        root.harmless(SECTIONS);
        List<String> unknown = new ArrayList<>(root.rest());
        Stream.concat(elements(config), config.tlsOptions().values().stream())
                .forEach(element -> element.unknownKeys()
                        .forEach(key -> unknown.add(element.name().replaceFirst("@[^@]*$", "") + "." + key)));
        return unknown;
    }

    private static Stream<ConfigElement> elements(TraefikConfig config) {
        return Stream.of(config.http(), config.tcp())
                .flatMap(routing -> Stream.of(routing.routers(), routing.services(), routing.middlewares()))
                .flatMap(named -> named.values().stream());
    }
}
