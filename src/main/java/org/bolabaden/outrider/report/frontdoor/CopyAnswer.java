package org.bolabaden.outrider.report.frontdoor;

import java.util.Comparator;
import java.util.List;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * What this node's containers of a service have answered to a request that went round the proxy.
 *
 * @param words the request and its answer, or why there is none
 */
public record CopyAnswer(Outcome outcome, String words) {
    /** From the worst to the best. */
    public enum Outcome implements Worded {
        /** A container refuses connections, or fails a request that has worked before. */
        FAILS,
        /** No container may be asked, or its answer says nothing. */
        UNKNOWN,
        SERVES
    }

    /** The requests for one way's containers, and whether its page has worked and was found. */
    record Question(List<OwnVisit> containers, boolean worked, boolean found) {}

    /** Asks each container, and returns the worst answer. Blocks. */
    static CopyAnswer ask(List<Question> questions) {
        return questions.stream()
                .flatMap(question ->
                        question.containers().stream().map(visit -> of(question, visit, VisitClient.send(visit))))
                .min(Comparator.comparing(CopyAnswer::outcome))
                .orElse(new CopyAnswer(
                        Outcome.UNKNOWN, "Traefik on this node has no container of it that Outrider may probe"));
    }

    private static CopyAnswer of(Question question, OwnVisit visit, VisitAnswer answer) {
        Outcome outcome =
                switch (answer.kind()) {
                    case ANSWERED -> answer.status() == 404 && question.found() ? Outcome.FAILS : Outcome.SERVES;
                    case REFUSED -> Outcome.FAILS;
                    case FAILED, UNCLEAR, SILENT, CLOSED -> question.worked() ? Outcome.FAILS : Outcome.UNKNOWN;
                    case NOT_SENT, UNREACHABLE -> Outcome.UNKNOWN;
                };
        return new CopyAnswer(outcome, visit + " " + answer.words());
    }
}
