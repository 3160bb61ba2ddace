package org.bolabaden.outrider.features.fleet.routing.saved;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * {@code labels.json} in the state directory: what this node's labels said about copies of its routers when Docker last
 * answered. Traefik keeps its routers while Docker is silent, and its API does not show these labels.
 */
final class SavedContainerLabelsFile {
    private static final String NAME = "labels.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "labels");

    @RegisterForReflection
    private record Stored(Map<String, String> copies) implements JsonRecord {
        Map<String, CopyPolicy> settings() {
            return copies.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            one -> CopyPolicy.stored(one.getValue()).orElse(CopyPolicy.THIS_NODE_ONLY)));
        }
    }

    private SavedContainerLabelsFile() {}

    /**
     * Reads the settings. Without an intact file, as after an upgrade, each host stays local that this node's last
     * routes kept local as a whole.
     */
    static Map<String, CopyPolicy> read(Path stateDirectory, Optional<NodeRoutes> lastRoutes) {
        return FILE.readIfIntact(stateDirectory.resolve(NAME), Stored::settings)
                .orElseGet(() -> lastRoutes.stream()
                        .flatMap(SavedContainerLabelsFile::keptHosts)
                        .distinct()
                        .collect(Collectors.toMap(host -> host, _ -> CopyPolicy.THIS_NODE_ONLY)));
    }

    private static Stream<String> keptHosts(NodeRoutes routes) {
        return Stream.concat(
                routes.localOnly().stream()
                        .filter(router -> router.rule().isEmpty())
                        .map(router -> router.host().text()),
                routes.passthrough().claims().stream()
                        .filter(route -> route.state() == PassthroughRoute.State.OWN
                                && route.name().port() == PassthroughName.CLIENTS)
                        .map(route -> route.name().host()));
    }

    static void write(Path stateDirectory, Map<String, CopyPolicy> settings) throws IOException {
        Map<String, String> words = new TreeMap<>();
        settings.forEach((name, setting) -> words.put(name, setting.reportedWord()));
        FILE.write(stateDirectory.resolve(NAME), new Stored(words));
    }
}
