package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.UnknownJsonKeys;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Writes and reads {@link PassthroughReport} as JSON. An invalid entry is left out, and a claim that is not understood
 * counts as not shared.
 */
@RegisterForReflection(ignoreNested = false)
public record PassthroughReportJson(
        List<JsonNode> claims,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Stopped> stopped,
        long serial,
        long retired,
        List<Lease> asked,
        List<Lease> ending,
        List<Lease> granted)
        implements JsonRecord {
    private static final int MAX = 50_000;
    private static final int HIGHEST_PORT = 65_535;
    private static final Set<String> CLAIM_KEYS =
            Set.of("host port kind standing router condition priority entry_point internal since".split(" "));

    record Claim(
            String host,
            int port,
            String kind,
            String standing,
            String router,
            String condition,
            int priority,
            String entryPoint,
            boolean internal,
            long since,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) JsonNode notes)
            implements JsonRecord {
        static JsonNode write(PassthroughRoute route) {
            return JsonRecordCodec.tree(new Claim(
                    route.name().host(),
                    route.name().port(),
                    word(route.kind()),
                    word(route.state()),
                    route.router(),
                    route.condition(),
                    route.priority(),
                    route.entryPoint(),
                    route.internal(),
                    route.since().toEpochMilli(),
                    JsonRecordCodec.tree(Notes.of(route))));
        }

        static Optional<PassthroughRoute> read(JsonNode json) {
            return JsonRecordCodec.readIfValid(json, Claim.class)
                    .filter(claim -> isName(claim.host, claim.port))
                    .map(claim -> claim.toRoute(
                            UnknownJsonKeys.beyond(json, CLAIM_KEYS).isEmpty()));
        }

        private PassthroughRoute toRoute(boolean hasKnownKeys) {
            Optional<PassthroughRoute.Kind> known = constant(kind, PassthroughRoute.Kind.values());
            boolean understood = known.isPresent() && TcpRuleExtraMatchers.canBe(condition) && hasKnownKeys;
            Notes noted = JsonRecordCodec.readIfValid(notes, Notes.class).orElse(Notes.NONE);
            return new PassthroughRoute(
                    new PassthroughName(host, port),
                    known.orElse(PassthroughRoute.Kind.TCP),
                    constant(standing, PassthroughRoute.State.values())
                            .filter(state -> understood || state == PassthroughRoute.State.OWN)
                            .orElse(PassthroughRoute.State.KEPT),
                    PrintableText.text(router),
                    understood ? condition : "",
                    priority,
                    PrintableText.text(entryPoint),
                    internal,
                    Instant.ofEpochMilli(since),
                    noted.guards.stream().map(PrintableText::text).toList(),
                    CopyPolicy.reported(noted.copies),
                    MisdirectedRequestMatcher.orWholeHost(noted.paths.stream()
                            .map(one -> new MisdirectedRequestMatcher(
                                    one.condition, one.priority.orElse(Integer.MAX_VALUE)))
                            .toList()));
        }
    }

    /** What a release may ignore of a claim. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Notes(List<String> guards, String copies, List<Requests> paths) implements JsonRecord {
        static final Notes NONE = new Notes(List.of(), "", List.of());

        static Notes of(PassthroughRoute route) {
            return new Notes(
                    route.accessControl(),
                    route.copyPolicy().reportedWord(),
                    route.paths().equals(MisdirectedRequestMatcher.WHOLE_HOST)
                            ? List.of()
                            : route.paths().stream()
                                    .map(one -> new Requests(one.condition(), Optional.of(one.priority())))
                                    .toList());
        }
    }

    record Requests(String condition, Optional<Integer> priority) implements JsonRecord {}

    record Stopped(String host, int port, String kind, int priority, long since, long gone)
            implements SkipIfInvalidRecord {
        static Stopped of(PassthroughReservation one) {
            return new Stopped(
                    one.name().host(),
                    one.name().port(),
                    word(one.kind()),
                    one.priority(),
                    one.since().toEpochMilli(),
                    one.gone().toEpochMilli());
        }

        PassthroughReservation toReservation() {
            return new PassthroughReservation(
                    new PassthroughName(host, port),
                    constant(kind, PassthroughRoute.Kind.values()).orElse(PassthroughRoute.Kind.TCP),
                    priority,
                    Instant.ofEpochMilli(since),
                    Instant.ofEpochMilli(gone));
        }
    }

    record Lease(String host, int port, String node, long id, long depth) implements SkipIfInvalidRecord {
        static List<Lease> of(List<PassthroughLease> leases) {
            return leases.stream()
                    .map(one -> new Lease(
                            one.name().host(), one.name().port(), one.node().value(), one.id(), one.depth()))
                    .toList();
        }

        static List<PassthroughLease> valid(List<Lease> leases) {
            return leases.stream()
                    .filter(one -> isName(one.host, one.port) && HostName.isValid(one.node))
                    .limit(MAX)
                    .map(one -> new PassthroughLease(
                            new PassthroughName(one.host, one.port),
                            new NodeName(one.node),
                            one.id,
                            Math.clamp(one.depth, 0, 2)))
                    .toList();
        }
    }

    public static ObjectNode write(PassthroughReport report) {
        PassthroughLeases leases = report.leases();
        return JsonRecordCodec.tree(new PassthroughReportJson(
                report.claims().stream().map(Claim::write).toList(),
                report.stopped().stream().map(Stopped::of).toList(),
                leases.serial(),
                leases.retired(),
                Lease.of(leases.requested()),
                Lease.of(leases.ending()),
                Lease.of(leases.granted())));
    }

    public static PassthroughReport read(JsonNode json) {
        return JsonRecordCodec.readIfValid(json, PassthroughReportJson.class)
                .map(PassthroughReportJson::toReport)
                .orElse(PassthroughReport.NONE);
    }

    private PassthroughReport toReport() {
        return new PassthroughReport(
                claims.stream()
                        .flatMap(one -> Claim.read(one).stream())
                        .limit(MAX)
                        .toList(),
                stopped.stream()
                        .filter(one -> isName(one.host, one.port))
                        .limit(MAX)
                        .map(Stopped::toReservation)
                        .toList(),
                new PassthroughLeases(serial, Lease.valid(asked), Lease.valid(ending), Lease.valid(granted), retired));
    }

    private static boolean isName(String host, int port) {
        return TcpRuleExtraMatchers.isHost(host) && port > 0 && port <= HIGHEST_PORT;
    }

    private static <E extends Enum<E>> Optional<E> constant(String text, E[] all) {
        return Stream.of(all).filter(one -> word(one).equals(text)).findFirst();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
