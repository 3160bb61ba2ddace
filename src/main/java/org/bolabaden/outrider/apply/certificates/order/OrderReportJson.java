package org.bolabaden.outrider.apply.certificates.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.certificates.NameSet;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Encodes an {@link OrderReport} for peers and for the disk. Instants are seconds since 1970; a set is its names with
 * commas between them.
 */
final class OrderReportJson {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern THUMBPRINT = Pattern.compile("[A-Za-z0-9_-]{43}");
    private static final int LONGEST_TEXT = 500;
    private static final int MOST_CLAIMED = 100;
    private static final long LAST_SECOND = 100_000_000_000L;
    // Limits the certificates listed in the report to peers, to keep it small. Peers do not wait for this node to order
    // one that is left out.
    private static final int MOST_SETS = 300;
    // Only this many failures include their texts, or the report would be too large. The others keep their count and
    // times.
    private static final int MOST_TEXTS = 50;

    private OrderReportJson() {}

    static String write(OrderReport report) {
        ObjectNode all = JSON.createObjectNode()
                .put("node", report.node().value())
                .put("authority", report.authority())
                .put("thumbprint", report.thumbprint());
        ArrayNode able = all.putArray("able");
        report.able().stream().sorted().limit(MOST_SETS).forEach(set -> able.add(text(set)));
        report.claim().ifPresent(claim -> write(claim, all.putObject("claim")));
        ObjectNode stuck = all.putObject("stuck");
        report.stuck().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(MOST_SETS)
                .forEach(one -> write(one.getValue(), stuck.putObject(text(one.getKey())), stuck.size() <= MOST_TEXTS));
        ObjectNode history = all.putObject("history");
        Set<FailedOrder> latest = report.history().values().stream()
                .flatMap(known -> known.refusal().stream())
                .sorted(FailedOrder.BY_TIME.reversed())
                .limit(MOST_TEXTS)
                .collect(Collectors.toSet());
        new TreeMap<>(report.history()).forEach((set, known) -> write(known, history.putObject(text(set)), latest));
        return all.toString();
    }

    private static void write(OrderClaim claim, ObjectNode to) {
        to.put("since", claim.since().getEpochSecond()).put("begun", claim.begun());
        ArrayNode sets = to.putArray("sets");
        claim.sets()
                .forEach(set -> sets.addObject().put("names", text(set.names())).put("dns", set.byDns()));
    }

    private static void write(SetHistory known, ObjectNode to, Set<FailedOrder> withText) {
        known.lastIssued().ifPresent(at -> to.put("issued", at.getEpochSecond()));
        ArrayNode counted = to.putArray("counted");
        known.counted().forEach(at -> counted.add(at.getEpochSecond()));
        known.first().ifPresent(at -> to.put("first", at.getEpochSecond()));
        known.refusal().ifPresent(failure -> write(failure, to.putObject("refusal"), withText.contains(failure)));
    }

    private static void write(FailedOrder failure, ObjectNode to, boolean withText) {
        to.put("node", failure.node().value())
                .put("at", failure.at().getEpochSecond())
                .put("count", failure.count())
                .put("retry_after", failure.retryAfter().getEpochSecond());
        if (withText) {
            to.put("reason", failure.reason()).put("remedy", failure.remedy());
        }
    }

    /** Parses a report. Returns empty if the node orders nothing or the text is damaged. */
    static Optional<OrderReport> read(String text) {
        try {
            JsonNode all = JSON.readTree(text);
            return Optional.of(all.path("thumbprint").asText())
                    .filter(THUMBPRINT.asMatchPredicate())
                    .map(thumbprint -> new OrderReport(
                            new NodeName(all.path("node").asText()),
                            all.path("authority").asText(),
                            thumbprint,
                            all.path("able")
                                    .valueStream()
                                    .map(set -> set(set.asText()))
                                    .collect(Collectors.toSet()),
                            all.optional("claim").map(OrderReportJson::claim),
                            bySet(all.path("stuck"), OrderReportJson::failure),
                            bySet(all.path("history"), OrderReportJson::history)));
        } catch (JsonProcessingException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static <T> Map<NameSet, T> bySet(JsonNode from, Function<JsonNode, T> read) {
        Map<NameSet, T> all = new HashMap<>();
        from.forEachEntry((names, value) -> all.put(set(names), read.apply(value)));
        return all;
    }

    private static OrderClaim claim(JsonNode from) {
        return new OrderClaim(
                instant(from.path("since")),
                from.path("begun").asBoolean(),
                from.path("sets")
                        .valueStream()
                        .limit(MOST_CLAIMED)
                        .map(set -> new WantedSet(
                                set(set.path("names").asText()), set.path("dns").asBoolean()))
                        .toList());
    }

    private static SetHistory history(JsonNode from) {
        return new SetHistory(
                from.optional("issued").map(OrderReportJson::instant),
                from.path("counted").valueStream().map(OrderReportJson::instant).toList(),
                from.optional("first").map(OrderReportJson::instant),
                from.optional("refusal").map(OrderReportJson::failure));
    }

    private static FailedOrder failure(JsonNode from) {
        return new FailedOrder(
                new NodeName(from.path("node").asText()),
                instant(from.path("at")),
                Math.clamp(from.path("count").asLong(), 1, Short.MAX_VALUE),
                instant(from.path("retry_after")),
                PrintableText.line(from.path("reason").asText("the order failed"), LONGEST_TEXT),
                PrintableText.line(from.path("remedy").asText("see the events of that node"), LONGEST_TEXT));
    }

    private static Instant instant(JsonNode seconds) {
        return Instant.ofEpochSecond(Math.clamp(seconds.asLong(), 0, LAST_SECOND));
    }

    private static String text(NameSet set) {
        return String.join(",", set.names());
    }

    private static NameSet set(String text) {
        return NameSet.of(text.split(",", -1));
    }
}
