package org.bolabaden.outrider.alone;

/** A broken rule, with all that is needed to understand and to replay it. */
record Finding(Rule rule, History history, String evidence) {
    String title() {
        return "%s is broken by %s (%s), which %s"
                .formatted(
                        rule,
                        history.backend.name(),
                        history.round.scenario,
                        rule.harmsClients() ? "harms clients" : "harms no client");
    }

    @Override
    public String toString() {
        return """
                %s: %s
                %s%s
                %s
                Replay: ./mvnw verify -DskipUnitTests -Dit.test=LongHaproxyAlone -Doutrider.alone.replay=%d/%d
                """.formatted(
                        title(),
                        evidence,
                        history.backend.text(),
                        history.story.traffic(),
                        new Timeline(history),
                        history.round.scenario.seed(),
                        history.backend.number());
    }
}
