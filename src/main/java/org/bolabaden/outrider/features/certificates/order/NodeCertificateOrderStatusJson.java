package org.bolabaden.outrider.features.certificates.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.FailedChallenge;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Encodes a {@link NodeCertificateOrderStatus} for peers and for the disk. Instants are seconds since 1970; a set is
 * its names with commas between them.
 */
@RegisterForReflection(ignoreNested = false)
record NodeCertificateOrderStatusJson(
        String node,
        String authority,
        String thumbprint,
        List<String> able,
        Optional<Claimed> claim,
        Map<String, Failure> stuck,
        Map<String, History> history)
        implements JsonRecord {
    private static final Pattern THUMBPRINT = Pattern.compile("[A-Za-z0-9_-]{43}");
    private static final int MAX_TEXT = 500;
    private static final int MAX_CLAIMED = 100;
    private static final long LAST_SECOND = 100_000_000_000L;
    // Limits the certificates listed in the report to peers, to keep it small. Peers do not wait for this node to order
    // one that is left out.
    private static final int MAX_SETS = 300;
    // Only this many failures include their texts, or the report would be too large. The others keep their count and
    // times.
    private static final int MAX_TEXTS = 50;

    record Claimed(long since, boolean begun, List<ClaimedSet> sets, Optional<Boolean> port) {
        static Claimed of(OrderInProgressAnnouncement claim) {
            return new Claimed(
                    claim.since().getEpochSecond(),
                    claim.begun(),
                    claim.sets().stream()
                            .map(set -> new ClaimedSet(
                                    text(set.names()),
                                    set.byDns(),
                                    Optional.ofNullable(claim.faults().get(set.names()))))
                            .toList(),
                    claim.needsPort() ? Optional.of(true) : Optional.empty());
        }

        OrderInProgressAnnouncement toClaim() {
            Map<CertificateNames, String> faults = new HashMap<>();
            sets.stream()
                    .limit(MAX_CLAIMED)
                    .forEach(one -> one.finding()
                            .ifPresent(text -> faults.put(set(one.names()), PrintableText.line(text, MAX_TEXT))));
            return new OrderInProgressAnnouncement(
                    instant(since),
                    begun,
                    sets.stream()
                            .limit(MAX_CLAIMED)
                            .map(one -> new RequiredCertificate(set(one.names()), one.dns()))
                            .toList(),
                    faults,
                    port.orElse(false));
        }
    }

    record ClaimedSet(String names, boolean dns, Optional<String> finding) {}

    record History(Optional<Long> issued, List<Long> counted, Optional<Long> first, Optional<Failure> refusal) {
        static History of(IssuanceHistory known, Set<FailedOrder> withText) {
            return new History(
                    known.lastIssued().map(Instant::getEpochSecond),
                    known.counted().stream().map(Instant::getEpochSecond).toList(),
                    known.first().map(Instant::getEpochSecond),
                    known.refusal().map(failure -> Failure.of(failure, withText.contains(failure))));
        }

        IssuanceHistory toHistory() {
            return new IssuanceHistory(
                    issued.map(NodeCertificateOrderStatusJson::instant),
                    counted.stream()
                            .map(NodeCertificateOrderStatusJson::instant)
                            .toList(),
                    first.map(NodeCertificateOrderStatusJson::instant),
                    refusal.map(Failure::toFailure));
        }
    }

    record Failure(
            String node,
            long at,
            long count,
            long retryAfter,
            Optional<String> reason,
            Optional<String> remedy,
            Optional<Challenged> challenge) {
        static Failure of(FailedOrder failure, boolean withText) {
            return new Failure(
                    failure.node().value(),
                    failure.at().getEpochSecond(),
                    failure.count(),
                    failure.retryAfter().getEpochSecond(),
                    withText ? Optional.of(failure.reason()) : Optional.empty(),
                    withText ? Optional.of(failure.remedy()) : Optional.empty(),
                    failure.challenge().map(failed -> Challenged.of(failed, failure.forgivenAt())));
        }

        FailedOrder toFailure() {
            return new FailedOrder(
                    new NodeName(node),
                    instant(at),
                    Math.clamp(count, 1, Short.MAX_VALUE),
                    instant(retryAfter),
                    PrintableText.line(reason.orElse("the certificate request failed"), MAX_TEXT),
                    PrintableText.line(
                            remedy.orElse("run 'outrider events'" + " on the node whose request failed"), MAX_TEXT),
                    challenge.map(Challenged::toChallenge),
                    instant(challenge.map(Challenged::forgivenAt).orElse(at)));
        }
    }

    record Challenged(
            boolean dns, boolean promising, long forgivenAt, Optional<Integer> addresses, Optional<Integer> answers) {
        static Challenged of(FailedChallenge failed, Instant forgivenAt) {
            return new Challenged(
                    failed.byDns(),
                    failed.promising(),
                    forgivenAt.getEpochSecond(),
                    failed.test().map(Http01SelfTestResult.Digest::addresses),
                    failed.test().map(Http01SelfTestResult.Digest::responses));
        }

        FailedChallenge toChallenge() {
            return new FailedChallenge(
                    dns, promising, addresses.map(found -> new Http01SelfTestResult.Digest(found, answers.orElse(0))));
        }
    }

    static String write(NodeCertificateOrderStatus report) {
        return JsonRecordCodec.text(of(report));
    }

    static NodeCertificateOrderStatusJson of(NodeCertificateOrderStatus report) {
        Map<String, Failure> stuck = new LinkedHashMap<>();
        report.stuck().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_SETS)
                .forEach(one -> stuck.put(text(one.getKey()), Failure.of(one.getValue(), stuck.size() < MAX_TEXTS)));
        Set<FailedOrder> latest = report.history().values().stream()
                .flatMap(known -> known.refusal().stream())
                .sorted(FailedOrder.BY_TIME.reversed())
                .limit(MAX_TEXTS)
                .collect(Collectors.toSet());
        Map<String, History> history = new LinkedHashMap<>();
        new TreeMap<>(report.history()).forEach((set, known) -> history.put(text(set), History.of(known, latest)));
        return new NodeCertificateOrderStatusJson(
                report.node().value(),
                report.ca(),
                report.thumbprint(),
                report.able().stream()
                        .sorted()
                        .limit(MAX_SETS)
                        .map(NodeCertificateOrderStatusJson::text)
                        .toList(),
                report.claim().map(Claimed::of),
                stuck,
                history);
    }

    /** Parses a report. Returns empty if the node orders nothing or the text is damaged. */
    static Optional<NodeCertificateOrderStatus> read(String text) {
        try {
            return Optional.of(JsonRecordCodec.read(JsonTrees.parse(text), NodeCertificateOrderStatusJson.class)
                    .toReport());
        } catch (JsonProcessingException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the report, and throws an {@link IllegalArgumentException} if its thumbprint or a name is invalid. */
    NodeCertificateOrderStatus toReport() {
        if (!THUMBPRINT.matcher(thumbprint).matches()) {
            throw new IllegalArgumentException("it has no valid ACME account thumbprint");
        }
        return new NodeCertificateOrderStatus(
                new NodeName(node),
                authority,
                thumbprint,
                able.stream().map(NodeCertificateOrderStatusJson::set).collect(Collectors.toSet()),
                claim.map(Claimed::toClaim),
                bySet(stuck, Failure::toFailure),
                bySet(history, History::toHistory));
    }

    private static <J, T> Map<CertificateNames, T> bySet(Map<String, J> from, Function<J, T> meaning) {
        Map<CertificateNames, T> all = new HashMap<>();
        from.forEach((names, value) -> all.put(set(names), meaning.apply(value)));
        return all;
    }

    private static Instant instant(long seconds) {
        return Instant.ofEpochSecond(Math.clamp(seconds, 0, LAST_SECOND));
    }

    private static String text(CertificateNames set) {
        return String.join(",", set.names());
    }

    private static CertificateNames set(String text) {
        return CertificateNames.of(text.split(",", -1));
    }
}
