package org.bolabaden.outrider.fleet.routing.saved;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.ReplicaTrafficPolicy;
import org.bolabaden.outrider.fleet.discovery.advertised.NodeRouteAdvertisement;
import org.bolabaden.outrider.fleet.discovery.passthrough.AdvertisedSniRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * {@code labels.json} in the state directory: what this node's labels said about copies of its routers when Docker last answered.
 * Traefik keeps its routers while Docker is silent, and its API does not show these labels.
 */
final class SavedContainerLabelsFile {
    private static final String NAME = "labels.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "labels");

    @RegisterForReflection
    private record Stored(Map<String, String> copies) implements JsonRecord {
        Map<String, ReplicaTrafficPolicy> settings() {
            return copies.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            one -> ReplicaTrafficPolicy.of(one.getValue())
                                    .orElse(ReplicaTrafficPolicy.THIS_NODE_ONLY)));
        }
    }

    private SavedContainerLabelsFile() {}

    /**
     * Reads the settings. Without an intact file, as after an upgrade, each host stays at home that this node's last offers kept there
     * as a whole.
     */
    static Map<String, ReplicaTrafficPolicy> read(Path stateDirectory, Optional<NodeRouteAdvertisement> lastOffers) {
        return FILE.readIfIntact(stateDirectory.resolve(NAME), Stored::settings)
                .orElseGet(() -> lastOffers.stream()
                        .flatMap(SavedContainerLabelsFile::keptHosts)
                        .distinct()
                        .collect(Collectors.toMap(host -> host, _ -> ReplicaTrafficPolicy.THIS_NODE_ONLY)));
    }

    private static Stream<String> keptHosts(NodeRouteAdvertisement offers) {
        return Stream.concat(
                offers.home().stream()
                        .filter(router -> router.rule().isEmpty())
                        .map(router -> router.host().text()),
                offers.passed().claims().stream()
                        .filter(claim -> claim.standing() == AdvertisedSniRoute.Standing.OWN
                                && claim.name().port() == SniName.VISITORS)
                        .map(claim -> claim.name().host()));
    }

    static void write(Path stateDirectory, Map<String, ReplicaTrafficPolicy> settings) throws IOException {
        Map<String, String> words = new TreeMap<>();
        settings.forEach((name, setting) -> words.put(name, setting.word()));
        FILE.write(stateDirectory.resolve(NAME), new Stored(words));
    }
}
