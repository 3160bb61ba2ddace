package org.bolabaden.outrider.features.fleet.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.holders.CandidateContainerStatus;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderRecord;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/** A {@link HolderReport} as JSON. An invalid entry is left out, and the others hold. Equal reports give equal text. */
@RegisterForReflection(ignoreNested = false)
public record RouteHolderElectionReportJson(
        List<HeldPlace> places,
        List<RankJson> ranks,
        Map<String, String> addresses,
        List<CheckedCopy> states,
        Optional<List<NoteJson>> notes,
        Optional<Boolean> unsure)
        implements JsonRecord {
    private static final int MAX = 20_000;

    private static final int MAX_TEXT = 600;
    // A counter at the end of the range would overflow at its next change.
    private static final long HIGHEST_COUNT = 1L << 52;

    record PlaceJson(String kind, String host, String detail) {
        static PlaceJson of(ClaimedPlace place) {
            return new PlaceJson(place.kind().word(), place.host(), place.detail());
        }

        Stream<ClaimedPlace> read() {
            return LowerCaseEnum.of(ClaimedPlace.Kind.values(), kind).stream()
                    .map(known -> new ClaimedPlace(known, line(host), line(detail)));
        }
    }

    record CopyIdJson(String node, String name, Optional<String> project) {
        static CopyIdJson of(ApplicationCopyId id) {
            return new CopyIdJson(
                    id.node().value(), id.application().name(), id.application().project());
        }

        ApplicationCopyId read() {
            return new ApplicationCopyId(
                    new NodeName(node),
                    new ApplicationId(line(name), project.map(RouteHolderElectionReportJson::line)));
        }
    }

    record HeldPlace(
            PlaceJson place,
            long term,
            long revision,
            CopyIdJson holder,
            String copies,
            String standing,
            List<CopyIdJson> waiting,
            String service,
            String container,

            String turn,
            long turns)
            implements SkipIfInvalidRecord {
        static HeldPlace of(HolderRecord one) {
            return new HeldPlace(
                    PlaceJson.of(one.place()),
                    one.term(),
                    one.revision(),
                    CopyIdJson.of(one.id()),
                    one.copyPolicy().reportedWord(),
                    one.state().word(),
                    one.sortedRefused().stream().map(CopyIdJson::of).toList(),
                    one.names().service(),
                    one.names().container(),
                    one.turn().node().value(),
                    one.turn().count());
        }

        Stream<HolderRecord> read() {
            boolean valid = Stream.concat(
                                    Stream.of(holder.node(), turn),
                                    waiting.stream().map(CopyIdJson::node))
                            .allMatch(HostName::isValid)
                    && Stream.of(term, revision, turns).allMatch(count -> count >= 0 && count < HIGHEST_COUNT);
            return !valid
                    ? Stream.empty()
                    : place.read()
                            .map(known -> new HolderRecord(
                                    known,
                                    term,
                                    revision,
                                    holder.read(),
                                    CopyPolicy.reported(copies),
                                    LowerCaseEnum.of(HolderRecord.State.values(), standing)
                                            .orElse(HolderRecord.State.HOLDS),
                                    waiting.stream().map(CopyIdJson::read).collect(Collectors.toSet()),
                                    new HolderRecord.Names(line(service), line(container)),
                                    new HolderRecord.InTurn(new NodeName(turn), turns)));
        }
    }

    record RankJson(String node, String claim, long term, Instant since, boolean ended) implements SkipIfInvalidRecord {
        static RankJson of(ClaimRank rank) {
            return new RankJson(
                    rank.claim().node().value(), rank.claim().id(), rank.term(), rank.since(), rank.ended());
        }

        Stream<ClaimRank> read() {
            return HostName.isValid(node)
                            && term >= 0
                            && term < HIGHEST_COUNT
                            && Math.abs(since.getEpochSecond()) < HIGHEST_COUNT
                    ? Stream.of(new ClaimRank(new ClaimRank.Of(new NodeName(node), claim), term, since, ended))
                    : Stream.empty();
        }
    }

    record NoteJson(String kind, PlaceJson place, CopyIdJson copy) implements SkipIfInvalidRecord {

        static NoteJson of(CandidateContainerStatus note) {
            return new NoteJson(note.kind().word(), PlaceJson.of(note.place()), CopyIdJson.of(note.id()));
        }

        Stream<CandidateContainerStatus> read() {
            return LowerCaseEnum.of(CandidateContainerStatus.Kind.values(), kind).stream()
                    .filter(_ -> HostName.isValid(copy.node()))
                    .flatMap(known -> place.read().map(at -> new CandidateContainerStatus(known, at, copy.read())));
        }
    }

    record CheckedCopy(PlaceJson place, String node, String state) implements SkipIfInvalidRecord {}

    private static String line(String text) {
        return PrintableText.line(text, MAX_TEXT);
    }

    public static RouteHolderElectionReportJson of(HolderReport report) {
        Map<String, String> addresses = new TreeMap<>();
        report.addresses().forEach((node, address) -> addresses.put(node.value(), address));
        return new RouteHolderElectionReportJson(
                report.holders().stream().map(HeldPlace::of).toList(),
                report.ranks().stream().map(RankJson::of).toList(),
                addresses,
                report.states().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(Comparator.comparing(TurnEligibility.Of::place)
                                .thenComparing(TurnEligibility.Of::node)))
                        .map(one -> new CheckedCopy(
                                PlaceJson.of(one.getKey().place()),
                                one.getKey().node().value(),
                                one.getValue().word()))
                        .toList(),
                Optional.of(report.notes().stream().map(NoteJson::of).toList()).filter(all -> !all.isEmpty()),
                Optional.of(true).filter(_ -> report.unsure()));
    }

    /** Reads one entry of {@code places}; empty if it is invalid. */
    public static Optional<HolderRecord> readPlace(JsonNode entry) {
        return JsonRecordCodec.readIfValid(entry, HeldPlace.class)
                .flatMap(place -> place.read().findFirst());
    }

    /** Reads one entry of {@code ranks}; empty if it is invalid. */
    public static Optional<ClaimRank> readRank(JsonNode entry) {
        return JsonRecordCodec.readIfValid(entry, RankJson.class)
                .flatMap(rank -> rank.read().findFirst());
    }

    /** Returns the report with entries that were read one by one, as many as Outrider accepts. */
    public static HolderReport with(HolderReport report, Stream<HolderRecord> places, Stream<ClaimRank> ranks) {
        return new HolderReport(
                places.limit(MAX).toList(),
                ranks.limit(MAX).toList(),
                report.addresses(),
                report.states(),
                report.notes(),
                report.unsure());
    }

    public HolderReport toReport() {
        Map<NodeName, String> nodes = new HashMap<>();
        addresses.forEach((node, address) -> {
            if (HostName.isValid(node)) {
                nodes.put(new NodeName(node), address);
            }
        });
        Map<TurnEligibility.Of, TurnEligibility> checked = new HashMap<>();
        states.stream()
                .limit(MAX)
                .filter(one -> HostName.isValid(one.node()))
                .forEach(one -> one.place()
                        .read()
                        .forEach(place -> checked.put(
                                new TurnEligibility.Of(place, new NodeName(one.node())),
                                LowerCaseEnum.of(TurnEligibility.values(), one.state())
                                        .orElse(TurnEligibility.DOWN))));
        return new HolderReport(
                places.stream().limit(MAX).flatMap(HeldPlace::read).toList(),
                ranks.stream().limit(MAX).flatMap(RankJson::read).toList(),
                nodes,
                checked,
                notes.orElse(List.of()).stream()
                        .limit(MAX)
                        .flatMap(NoteJson::read)
                        .toList(),
                unsure.orElse(false));
    }
}
