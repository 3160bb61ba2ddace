package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutesJson;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteJson;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderRecord;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.reports.RouteHolderElectionReportJson;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Reads one peer's reports, with the results of {@link NodeReportJson#read}. A peer sends its whole report several
 * times for each new container, and routes and holders are nearly all of it. So an entry whose text the last report had
 * too is not read again, and keeps its object. Thread-safe.
 */
final class PeerReportReader {
    private static final String ROUTES = "/discovered/routes";
    private static final String GUARDED_ROUTES = "/discovered/guarded_routes";
    private static final String PLACES = "/holders/places";
    private static final String RANKS = "/holders/ranks";
    private static final Set<String> LISTS = Set.of(ROUTES, GUARDED_ROUTES, PLACES, RANKS);

    private final KeyedMemoizer<String, Optional<NodeRoute>> routes = new KeyedMemoizer<>();
    private final KeyedMemoizer<String, Optional<HolderRecord>> places = new KeyedMemoizer<>();
    private final KeyedMemoizer<String, Optional<ClaimRank>> ranks = new KeyedMemoizer<>();

    /**
     * Reads the peer's next report.
     *
     * @throws IllegalArgumentException when the bytes are no report; the message is for the user
     */
    synchronized NodeReport read(byte[] bytes) {
        try {
            return read(SplitJson.of(bytes, LISTS));
        } catch (IOException | UncheckedIOException | IllegalArgumentException unusual) {
            // Reading it whole accepts the other forms of JSON, and finds the words for an error.
            return NodeReportJson.read(bytes);
        }
    }

    private NodeReport read(SplitJson json) {
        NodeReport rest = NodeReportJson.read(json.rest());
        NodeReport report = rest.withRoutes(
                rest.routes().map(empty -> withRoutes(empty, json)), rest.containers(), rest.deadProxies());
        return rest.holders()
                .map(empty -> report.withHolders(withHolders(empty, json)))
                .orElse(report);
    }

    private NodeRoutes withRoutes(NodeRoutes empty, SplitJson json) {
        Stream<String> texts = Stream.concat(json.entries(ROUTES).stream(), json.entries(GUARDED_ROUTES).stream());
        return empty.withRoutes(NodeRoutesJson.accepted(entries(texts, routes, RouteJson::read)));
    }

    private HolderReport withHolders(HolderReport empty, SplitJson json) {
        return RouteHolderElectionReportJson.with(
                empty,
                entries(json.entries(PLACES).stream(), places, RouteHolderElectionReportJson::readPlace),
                entries(json.entries(RANKS).stream(), ranks, RouteHolderElectionReportJson::readRank));
    }

    private static <T> Stream<T> entries(
            Stream<String> texts, KeyedMemoizer<String, Optional<T>> last, Function<JsonNode, Optional<T>> reader) {
        last.begin(List.of());
        return texts.flatMap(text -> last.of(text, List.of(), () -> reader.apply(tree(text))).stream());
    }

    private static JsonNode tree(String text) {
        try {
            return JsonTrees.parse(text);
        } catch (JsonProcessingException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }
}
