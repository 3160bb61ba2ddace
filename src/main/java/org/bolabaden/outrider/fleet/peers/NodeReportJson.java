package org.bolabaden.outrider.fleet.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Edition;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateReportJson;
import org.bolabaden.outrider.fleet.discovery.offers.OffersJson;
import org.bolabaden.outrider.fleet.docker.PublishedServicesJson;
import org.bolabaden.outrider.fleet.routing.AgeReport;
import org.bolabaden.outrider.fleet.routing.AgeReportJson;
import org.bolabaden.outrider.health.drain.Drain;
import org.bolabaden.outrider.health.drain.DrainId;
import org.bolabaden.outrider.health.drain.DrainJson;
import org.bolabaden.outrider.health.drain.DrainTarget;
import org.bolabaden.outrider.health.drain.Drains;
import org.bolabaden.outrider.health.drain.LocalDrains;
import org.bolabaden.outrider.health.drain.RemainingSessions;
import org.bolabaden.outrider.health.verdicts.Verdict;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.Worded;

/** Writes and reads a {@link NodeReport} as JSON, the form in which {@code /api/v1/local} returns it. */
public final class NodeReportJson {
    // The longest list that a report may have. No healthy fleet comes near it.
    private static final int MOST = 20_000;
    private static final int LONGEST_TEXT = 500;
    private static final int LONGEST_PROBLEM = 300;
    private static final String DISCOVERED = "discovered";
    private static final String CONTAINERS = "containers";
    private static final String DEAD_PROXIES = "dead_proxies";
    private static final String HEALTHY_ROUTES = "vouched";
    private static final String AGES = "ages";
    private static final String EDITION = "edition";
    private static final String CERTIFICATES = "certificates";

    private NodeReportJson() {}

    /** Writes a report as JSON. Equal reports give equal bytes. */
    public static byte[] write(NodeReport view) {
        ObjectNode root = JsonTrees.object();
        root.put("node", view.node().value()).put("version", view.software());
        root.putObject("registry")
                .put("version", view.registry())
                .put("since", view.loaded().toString());
        view.isolated().ifPresent(why -> root.put("isolated", why));
        ObjectNode backends = root.putObject("backends").put("total", view.backends());
        ArrayNode notUp = backends.putArray("not_up");
        view.notUp().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().toString()))
                .forEach(entry -> notUp.addObject()
                        .put("backend", entry.getKey().toString())
                        .put("status", entry.getValue().word()));
        DrainJson.write(view.drains(), root);
        ArrayNode inForce = root.putArray("in_force");
        view.left().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().toString()))
                .forEach(entry -> {
                    ObjectNode drain = DrainJson.write(entry.getKey(), inForce.addObject())
                            .put("serving", entry.getValue().serving());
                    entry.getValue().sessions().ifPresent(sessions -> drain.put("sessions", sessions));
                });
        ObjectNode peers = root.putObject("peers");
        view.sees().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().value()))
                .forEach(entry -> peers.put(entry.getKey().value(), entry.getValue()));
        view.offers().ifPresent(offers -> OffersJson.write(offers, root.putObject(DISCOVERED)));
        if (!view.ages().equals(AgeReport.NONE)) {
            AgeReportJson.write(view.ages(), root.putObject(AGES));
        }
        if (!view.containers().isEmpty()) {
            PublishedServicesJson.write(view.containers(), root.putArray(CONTAINERS));
        }
        new TreeMap<>(view.deadProxies())
                .forEach((proxy, why) -> root.withObjectProperty(DEAD_PROXIES).put(proxy, why));
        view.healthyRoutes().stream()
                .sorted()
                .forEach(route -> root.withArrayProperty(HEALTHY_ROUTES).add(route));
        view.edition().ifPresent(edition -> root.put(EDITION, edition.toString()));
        view.certificates().ifPresent(held -> CertificateReportJson.write(held, root.putObject(CERTIFICATES)));
        return root.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads a report from JSON. Unknown fields are ignored, since a peer may run a later release.
     *
     * @throws IllegalArgumentException when the bytes are no report; the message is for the user
     */
    public static NodeReport read(byte[] bytes) {
        try {
            return view(JsonTrees.parse(bytes));
        } catch (IOException | DateTimeException foreign) {
            throw new IllegalArgumentException("no answer of a sidecar: " + firstLine(foreign), foreign);
        }
    }

    private static String firstLine(Exception foreign) {
        String first = String.valueOf(foreign.getMessage()).lines().findFirst().orElse("");
        return PrintableText.line(first, LONGEST_TEXT);
    }

    private static NodeReport view(JsonNode root) {
        if (root == null || !root.hasNonNull("node")) {
            throw new IllegalArgumentException("no answer of a sidecar: it names no node");
        }
        NodeName node = new NodeName(root.path("node").asText());
        return new NodeReport(
                node,
                text(root.path("version")),
                text(root.path("registry").path("version")),
                Instant.parse(root.path("registry").path("since").asText()),
                Optional.of(text(root.path("isolated"))).filter(why -> !why.isEmpty()),
                root.path("backends").path("total").asInt(),
                notUp(root.path("backends").path("not_up")),
                drains(root, node),
                left(root.path("in_force")),
                sees(root.path("peers")),
                OffersJson.read(root.path(DISCOVERED)),
                PublishedServicesJson.read(root.path(CONTAINERS)),
                Stream.of("HAProxy", "Traefik")
                        .filter(root.path(DEAD_PROXIES)::has)
                        .collect(Collectors.toMap(
                                proxy -> proxy,
                                proxy -> text(root.path(DEAD_PROXIES).path(proxy)))),
                bounded(root.path(HEALTHY_ROUTES))
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.toUnmodifiableSet()),
                CertificateReportJson.read(root.path(CERTIFICATES)),
                Edition.read(root.path(EDITION).asText()),
                AgeReportJson.read(root.path(AGES)));
    }

    private static String text(JsonNode node) {
        return PrintableText.line(node.asText(""), LONGEST_TEXT);
    }

    private static Map<BackendId, Verdict.Status> notUp(JsonNode list) {
        Map<BackendId, Verdict.Status> found = new HashMap<>();
        for (JsonNode one : bounded(list)) {
            Worded.of(Verdict.Status.values(), one.path("status").asText()).ifPresent(status -> {
                if (DrainTarget.of("backend", one.path("backend").asText()) instanceof DrainTarget.OfBackend of) {
                    found.put(of.backend(), status);
                }
            });
        }
        return found;
    }

    private static LocalDrains drains(JsonNode root, NodeName by) {
        List<Drain> drains = new ArrayList<>();
        for (JsonNode one : bounded(root.path("drains"))) {
            Drain drain = DrainJson.read(one, by);
            drains.add(new Drain(
                    drain.target(),
                    drain.reason().map(why -> text(one.path("reason"))),
                    drain.since(),
                    drain.until(),
                    drain.forced(),
                    // The author is always the reporting node: a node cannot report a drain in another's name.
                    by));
        }
        Set<DrainId> revoked = new HashSet<>();
        for (JsonNode one : bounded(root.path("undrained"))) {
            revoked.add(DrainJson.readId(one));
        }
        return new LocalDrains(new Drains(drains), revoked, DrainJson.readClock(root));
    }

    private static Map<DrainId, RemainingSessions> left(JsonNode list) {
        Map<DrainId, RemainingSessions> left = new HashMap<>();
        for (JsonNode one : bounded(list)) {
            left.put(
                    DrainJson.readId(one),
                    new RemainingSessions(
                            one.path("sessions").isNumber()
                                    ? Optional.of(one.path("sessions").asLong())
                                    : Optional.empty(),
                            one.path("serving").asBoolean()));
        }
        return left;
    }

    private static Map<NodeName, Boolean> sees(JsonNode map) {
        Map<NodeName, Boolean> found = new HashMap<>();
        if (map.size() <= MOST) {
            map.properties()
                    .forEach(entry -> found.put(
                            new NodeName(entry.getKey()), entry.getValue().asBoolean()));
        }
        return found;
    }

    private static JsonNode bounded(JsonNode list) {
        if (list.size() > MOST) {
            throw new IllegalArgumentException("no answer of a sidecar: it lists " + list.size() + " of something");
        }
        return list;
    }

    /** Returns the detail of a problem document (RFC 9457) on one line; empty if the bytes are no such document. */
    static Optional<String> problem(byte[] bytes) {
        try {
            String detail = JsonTrees.parse(bytes).path("detail").asText().replaceAll("\\p{Cntrl}+", " ");
            return Optional.of(PrintableText.beginning(detail, LONGEST_PROBLEM)).filter(text -> !text.isBlank());
        } catch (IOException foreign) {
            return Optional.empty();
        }
    }
}
