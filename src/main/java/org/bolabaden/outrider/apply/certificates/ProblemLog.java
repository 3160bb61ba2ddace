package org.bolabaden.outrider.apply.certificates;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseSource;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;

/**
 * The current certificate problems of one thread. Each causes an event when it begins and when it ends, and appears in
 * {@code status} while it lasts.
 */
public final class ProblemLog implements CauseSource {
    private final EventSink events;
    private volatile List<CertificateProblem> present = List.of();

    public ProblemLog(EventSink events) {
        this.events = events;
    }

    /** Replaces the list of current problems, and emits events for those that began or ended. */
    public void set(List<CertificateProblem> now) {
        List<CertificateProblem> before = present;
        present = List.copyOf(now);
        without(now, before)
                .forEach(begun -> events.emit(Event.warn("certificate_trouble")
                        .reason(begun.subject() + ": " + begun.why() + ". " + begun.next())));
        without(before, now)
                .forEach(over -> events.emit(
                        Event.info("certificate_trouble_ended").reason(over.subject() + ": the problem is over")));
    }

    private static Stream<CertificateProblem> without(List<CertificateProblem> all, List<CertificateProblem> others) {
        Set<String> known = others.stream().map(CertificateProblem::subject).collect(Collectors.toSet());
        return all.stream().filter(one -> !known.contains(one.subject()));
    }

    public List<CertificateProblem> present() {
        return present;
    }

    @Override
    public List<Cause> causes(Instant now) {
        return present.stream()
                .map(one ->
                        Cause.ofConfiguration("certificate", one.subject(), one.title(), one.why(), one.next(), now))
                .toList();
    }
}
