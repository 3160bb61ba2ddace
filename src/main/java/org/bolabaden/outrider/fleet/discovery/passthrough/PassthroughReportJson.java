package org.bolabaden.outrider.fleet.discovery.passthrough;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Writes and reads {@link PassthroughReport} as JSON. An invalid entry is left out, and a claim that is not understood
 * counts as not shared.
 */
public final class PassthroughReportJson {
    private static final int MAX = 50_000;
    private static final int HIGHEST_PORT = 65_535;
    private static final Set<String> CLAIM_KEYS = Set.of(
            "host",
            "port",
            "kind",
            "standing",
            "router",
            "condition",
            "priority",
            "entry_point",
            "internal",
            "since",
            "notes");

    private PassthroughReportJson() {}

    public static void write(PassthroughReport report, ObjectNode into) {
        ArrayNode claims = into.putArray("claims");
        report.claims().forEach(route -> write(route, write(route.name(), claims)));
        report.stopped()
                .forEach(one -> write(one.name(), into.withArrayProperty("stopped"))
                        .put("kind", word(one.kind()))
                        .put("priority", one.priority())
                        .put("since", one.since().toEpochMilli())
                        .put("gone", one.gone().toEpochMilli()));
        write(report.leases(), into);
    }

    private static void write(PassthroughRoute route, ObjectNode into) {
        into.put("kind", word(route.kind()))
                .put("standing", word(route.state()))
                .put("router", route.router())
                .put("condition", route.condition())
                .put("priority", route.priority())
                .put("entry_point", route.entryPoint())
                .put("internal", route.internal())
                .put("since", route.since().toEpochMilli());
        route.accessControl()
                .forEach(control -> into.withObjectProperty("notes")
                        .withArrayProperty("guards")
                        .add(control));
        if (route.copyPolicy().isSaid()) {
            into.withObjectProperty("notes").put("copies", route.copyPolicy().word());
        }
        if (!route.paths().equals(MisdirectedRequestMatcher.WHOLE_HOST)) {
            ArrayNode paths = into.withObjectProperty("notes").putArray("paths");
            route.paths()
                    .forEach(one ->
                            paths.addObject().put("condition", one.condition()).put("priority", one.priority()));
        }
    }

    static void write(PassthroughLeases leases, ObjectNode into) {
        into.put("serial", leases.serial()).put("retired", leases.retired());
        write(leases.requested(), into.putArray("asked"));
        write(leases.ending(), into.putArray("ending"));
        write(leases.granted(), into.putArray("granted"));
    }

    private static void write(List<PassthroughLease> leases, ArrayNode into) {
        leases.forEach(lease -> write(lease.name(), into)
                .put("node", lease.node().value())
                .put("id", lease.id())
                .put("depth", lease.depth()));
    }

    private static ObjectNode write(PassthroughName name, ArrayNode into) {
        return into.addObject().put("host", name.host()).put("port", name.port());
    }

    public static PassthroughReport read(JsonNode from) {
        return new PassthroughReport(
                named(from.path("claims")).map(PassthroughReportJson::claim).toList(),
                named(from.path("stopped")).map(PassthroughReportJson::stopped).toList(),
                leases(from));
    }

    private static PassthroughReservation stopped(JsonNode from) {
        return new PassthroughReservation(
                name(from),
                constant(from.path("kind"), PassthroughRoute.Kind.values()).orElse(PassthroughRoute.Kind.TCP),
                from.path("priority").asInt(),
                Instant.ofEpochMilli(from.path("since").asLong()),
                Instant.ofEpochMilli(from.path("gone").asLong()));
    }

    static PassthroughLeases leases(JsonNode from) {
        return new PassthroughLeases(
                from.path("serial").asLong(),
                list(from.path("asked")),
                list(from.path("ending")),
                list(from.path("granted")),
                from.path("retired").asLong());
    }

    private static List<PassthroughLease> list(JsonNode list) {
        return named(list)
                .filter(one -> HostName.isValid(one.path("node").asText()))
                .map(one -> new PassthroughLease(
                        name(one),
                        new NodeName(one.path("node").asText()),
                        one.path("id").asLong(),
                        Math.clamp(one.path("depth").asLong(), 0, 2)))
                .toList();
    }

    private static PassthroughRoute claim(JsonNode from) {
        Optional<PassthroughRoute.Kind> kind = constant(from.path("kind"), PassthroughRoute.Kind.values());
        String condition = from.path("condition").asText();
        boolean understood = kind.isPresent()
                && TcpRuleExtraMatchers.canBe(condition)
                && from.propertyStream().allMatch(field -> CLAIM_KEYS.contains(field.getKey()));
        return new PassthroughRoute(
                name(from),
                kind.orElse(PassthroughRoute.Kind.TCP),
                constant(from.path("standing"), PassthroughRoute.State.values())
                        .filter(state -> understood || state == PassthroughRoute.State.OWN)
                        .orElse(PassthroughRoute.State.KEPT),
                printable(from.path("router")),
                understood ? condition : "",
                from.path("priority").asInt(),
                printable(from.path("entry_point")),
                from.path("internal").asBoolean(),
                Instant.ofEpochMilli(from.path("since").asLong()),
                from.at("/notes/guards")
                        .valueStream()
                        .map(PassthroughReportJson::printable)
                        .toList(),
                CopyPolicy.reported(from.at("/notes/copies").asText()),
                MisdirectedRequestMatcher.orWholeHost(from.at("/notes/paths")
                        .valueStream()
                        .map(PassthroughReportJson::paths)
                        .toList()));
    }

    private static MisdirectedRequestMatcher paths(JsonNode from) {
        return new MisdirectedRequestMatcher(
                from.path("condition").asText(), from.path("priority").asInt(Integer.MAX_VALUE));
    }

    private static Stream<JsonNode> named(JsonNode list) {
        return list.valueStream()
                .filter(one -> TcpRuleExtraMatchers.isHost(one.path("host").asText()))
                .filter(one -> one.path("port").asInt() > 0 && one.path("port").asInt() <= HIGHEST_PORT)
                .limit(MAX);
    }

    private static PassthroughName name(JsonNode from) {
        return new PassthroughName(from.path("host").asText(), from.path("port").asInt());
    }

    private static String printable(JsonNode text) {
        return PrintableText.text(text.asText());
    }

    private static <E extends Enum<E>> Optional<E> constant(JsonNode text, E[] all) {
        return Stream.of(all).filter(one -> word(one).equals(text.asText())).findFirst();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
