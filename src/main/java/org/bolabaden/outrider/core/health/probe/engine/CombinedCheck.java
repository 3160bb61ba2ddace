package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Several checks that run at once and give one result: one for each address of a host name, or the parts of a composite
 * check. Each has its own connection and deadline. Confined to the loop's thread.
 */
final class CombinedCheck extends CheckStepWithDeadline {
    /** The longest line in which the combined result describes its parts' results. */
    private static final int MAX_LINE = 240;

    /**
     * How the results of several parallel checks of one backend are combined into one, and when that result is final.
     */
    private enum Rule {
        /** One working address is enough to pass, but the check waits for the result of every address. */
        EACH_ADDRESS,
        ALL,
        ANY
    }

    private final Rule rule;
    private final Map<ScheduledCheck, Optional<ProbeResult>> parts = new LinkedHashMap<>();

    private CombinedCheck(ScheduledCheck scheduled, Rule rule) {
        super(scheduled);
        this.rule = rule;
    }

    /** Creates the check of a backend whose name has several addresses. The address in use comes first. */
    static CombinedCheck ofAddresses(ScheduledCheck scheduled, List<InetAddress> addresses) {
        CombinedCheck combined = new CombinedCheck(scheduled, Rule.EACH_ADDRESS);
        Optional<InetSocketAddress> served = scheduled.address();
        List<InetAddress> ordered = new ArrayList<>(addresses);
        ordered.sort(Comparator.comparing(
                address -> served.filter(at -> at.getAddress().equals(address)).isEmpty()));
        for (InetAddress address : ordered) {
            InetSocketAddress known = served.filter(at -> at.getAddress().equals(address))
                    .orElseGet(() -> new InetSocketAddress(address, scheduled.prepared.address.port()));
            combined.add(ScheduledCheck.part(combined, scheduled.prepared, Optional.of(known)));
        }
        return combined;
    }

    /** Creates a composite check at the backend's address. Parts that check another host resolve their own address. */
    static CombinedCheck ofParts(ScheduledCheck scheduled) {
        HealthCheckDefinition.Several several = (HealthCheckDefinition.Several) scheduled.prepared.backend.check();
        CombinedCheck combined = new CombinedCheck(
                scheduled, several.mode() == HealthCheckDefinition.Several.Mode.ALL ? Rule.ALL : Rule.ANY);
        for (PreparedCheck part : scheduled.prepared.parts) {
            Optional<InetSocketAddress> here = part.address.host().equals(scheduled.prepared.address.host())
                    ? scheduled.address().map(at -> new InetSocketAddress(at.getAddress(), part.address.port()))
                    : Optional.empty();
            combined.add(ScheduledCheck.part(combined, part, here.or(() -> part.literal)));
        }
        return combined;
    }

    private void add(ScheduledCheck scheduled) {
        parts.put(scheduled, Optional.empty());
    }

    /** Returns the parts that have no result yet. */
    List<ScheduledCheck> open() {
        return parts.entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Records a part's result. Returns the combined result once nothing can change it, else null. */
    @Nullable
    ProbeResult ended(ScheduledCheck scheduled, ProbeResult result) {
        parts.put(scheduled, Optional.of(result));
        boolean last = open().isEmpty();
        boolean decided = switch (rule) {
            case EACH_ADDRESS -> last;
            case ALL -> last || !result.passed();
            case ANY -> last || result.passed();
        };
        return decided ? whole() : null;
    }

    private ProbeResult whole() {
        ProbeResult decisive = switch (rule) {
            case EACH_ADDRESS, ANY -> first(true).orElseGet(() -> first(false).orElseThrow());
            case ALL -> first(false).orElseGet(this::slowest);
        };
        if (rule == Rule.EACH_ADDRESS) {
            decisive.address().ifPresent(at -> scheduled.resolved(at.getAddress()));
        }
        Optional<InetSocketAddress> address =
                rule == Rule.EACH_ADDRESS ? decisive.address() : scheduled.reported(scheduled.address());
        ProbeResultDetails details = new ProbeResultDetails(
                results()
                        .flatMap(result -> result.details().certificateExpiry().stream())
                        .min(Comparator.naturalOrder()),
                Optional.of(line()),
                results().noneMatch(ProbeResult::answered));
        return new ProbeResult(
                scheduled.startedAt, decisive.timings(), decisive.failure(), address, decisive.status(), details);
    }

    private Stream<ProbeResult> results() {
        return parts.values().stream().flatMap(Optional::stream);
    }

    private Optional<ProbeResult> first(boolean passed) {
        return results().filter(result -> result.passed() == passed).findFirst();
    }

    private ProbeResult slowest() {
        return results()
                .max(Comparator.comparingLong(result -> result.timings().total()))
                .orElseThrow();
    }

    private String line() {
        StringBuilder line = new StringBuilder();
        parts.forEach((scheduled, result) -> result.ifPresent(known -> line.append(line.isEmpty() ? "" : ", ")
                .append(label(scheduled))
                .append(' ')
                .append(known.failure().map(FailureReason::toString).orElse("passed"))
                .append(known.details()
                        .output()
                        .map(output -> " (" + output + ")")
                        .orElse(""))));
        return line.length() <= MAX_LINE
                ? line.toString()
                : PrintableText.beginning(line.toString(), MAX_LINE - 1) + "…";
    }

    private String label(ScheduledCheck scheduled) {
        return rule == Rule.EACH_ADDRESS
                ? scheduled
                        .address()
                        .map(at -> at.getAddress().getHostAddress())
                        .orElse("")
                : scheduled.prepared.label();
    }

    @Override
    void onTimeout(long now) {
        throw new IllegalStateException("a combined health check cannot time out; only its individual checks can");
    }

    @Override
    void abandon() {
        // The scheduler cancels each part of a combined check itself, since only it knows where the part is queued.
    }
}
