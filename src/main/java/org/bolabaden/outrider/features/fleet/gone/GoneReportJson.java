package org.bolabaden.outrider.features.fleet.gone;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.ContainerState.Detail;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/** A {@link GoneReport} as JSON. An invalid entry is left out, and the others hold. */
@RegisterForReflection(ignoreNested = false)
public record GoneReportJson(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Missing> missing,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Forgotten> forgotten)
        implements JsonRecord {

    static final int MAX = 5_000;
    private static final int MAX_TEXT = 600;
    private static final long LATEST_SECOND = 1L << 40;
    private static final int HIGHEST_PORT = 65_535;

    record Missing(
            String kind,
            String host,
            int port,
            String asker,
            String absence,
            Instant since,
            String why,
            String container,
            Optional<String> detail)
            implements SkipIfInvalidRecord {

        // What 0.8.0 has stored or reported has the detail only in these words.
        private static final Map<String, Detail> IN_WORDS = Map.of(
                "and has not started",
                Detail.NEVER_STARTED,
                " starting: ",
                Detail.STARTING,
                "removed by a prune",
                Detail.PRUNED,
                "the rest of its Compose project",
                Detail.VANISHED,
                "was restored without",
                Detail.NOT_RESTORED);

        private Detail readDetail() {
            return detail.map(word -> LowerCaseEnum.of(Detail.values(), word))
                    .orElseGet(() -> IN_WORDS.keySet().stream()
                            .filter(why::contains)
                            .findFirst()
                            .map(IN_WORDS::get))
                    .orElse(Detail.NONE);
        }

        static Missing of(GoneNote one) {
            RouteClaimKey key = one.key();
            return new Missing(
                    key.kind().word(),
                    key.host(),
                    key.port(),
                    key.requester(),
                    one.reason().word(),
                    one.since(),
                    one.why(),
                    one.container(),
                    Optional.of(one.detail().word()));
        }

        Stream<GoneNote> read() {
            boolean valid =
                    host.matches("(?:[*][.])?[A-Za-z0-9][A-Za-z0-9._-]{0,252}") && port >= 0 && port <= HIGHEST_PORT;
            if (!valid || !isPlausible(since)) {
                return Stream.empty();
            }
            return LowerCaseEnum.of(RouteClaimKey.Kind.values(), kind).stream()
                    .map(known -> new GoneNote(
                            new RouteClaimKey(known, host, port, line(asker)),
                            LowerCaseEnum.of(GoneReason.values(), absence).orElse(GoneReason.UNKNOWN),
                            since,
                            line(why),
                            container.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,252}") ? container : "",
                            readDetail()));
        }
    }

    record Forgotten(String node, String name, Instant at, boolean over) implements SkipIfInvalidRecord {

        Stream<ForgottenServiceTombstone> read() {
            return HostName.isValid(node) && isPlausible(at)
                    ? Stream.of(new ForgottenServiceTombstone(new NodeName(node), line(name), at, over))
                    : Stream.empty();
        }
    }

    private static String line(String text) {
        return PrintableText.line(text, MAX_TEXT);
    }

    /** A time at the end of the range would overflow when a duration is added to it. */
    private static boolean isPlausible(Instant time) {
        return time.getEpochSecond() >= 0 && time.getEpochSecond() < LATEST_SECOND;
    }

    public static GoneReportJson of(GoneReport report) {
        return new GoneReportJson(
                report.notes().stream().map(Missing::of).toList(),
                report.forgotten().stream()
                        .map(note -> new Forgotten(note.node().value(), note.id(), note.at(), note.over()))
                        .toList());
    }

    public GoneReport toReport() {
        return new GoneReport(
                missing.stream().flatMap(Missing::read).limit(MAX).toList(),
                forgotten.stream().flatMap(Forgotten::read).limit(MAX).toList());
    }
}
