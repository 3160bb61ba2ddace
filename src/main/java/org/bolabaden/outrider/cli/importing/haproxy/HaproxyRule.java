package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.List;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/** A line of a haproxy.cfg that acts on those requests for which its condition holds. */
record HaproxyRule(Line line, Stage stage, Action action, Acl condition) {
    /** HAProxy runs a section's rules stage by stage, wherever they stand in the file. */
    enum Stage {
        CONNECTION,
        SESSION,
        CONTENT,
        MONITOR,
        REQUEST,
        STATS,
        REDIRECT,
        ROUTE,
        RESPONSE,
        AFTER_RESPONSE
    }

    enum Action {
        /** The rule skips the remaining rules of its stage. */
        ALLOW,
        REFUSE,
        LOGIN,
        TO_HTTPS,
        /** HAProxy answers the request itself: with a fixed page, its statistics, or a redirect other than to HTTPS. */
        ANSWER,
        HEADER,
        STRIP,
        USE_BACKEND,
        UNKNOWN;

        boolean keepsFromBackends() {
            return this == REFUSE || this == LOGIN || this == TO_HTTPS || this == ANSWER;
        }
    }

    HaproxyRule when(Acl other) {
        return new HaproxyRule(line, stage, action, other);
    }

    /** Returns the rules that may act on the sample request, each with the rest of its condition. */
    static List<HaproxyRule> given(List<HaproxyRule> rules, SampleRequest request) {
        return rules.stream()
                .map(rule -> rule.when(rule.condition.given(request)))
                .filter(rule -> !rule.condition.equals(Truth.FALSE))
                .toList();
    }
}
