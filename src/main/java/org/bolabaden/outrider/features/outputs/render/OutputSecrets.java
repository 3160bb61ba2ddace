package org.bolabaden.outrider.features.outputs.render;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.HopRouter;
import org.bolabaden.outrider.features.outputs.render.model.SiteModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/** Finds the secrets in an output's text. */
final class OutputSecrets {
    // Finds Header and Query matchers in a Traefik rule. Their values may be secrets, such as a key that bypasses
    // access control.
    private static final Pattern ASKS_FOR_VALUE = Pattern.compile("\\b(Header|Query)(Regexp)?\\(`[^`]+`,");
    // Only the running sidecar knows the secret that Traefik sends to HAProxy for a hop, so lint looks for the header
    // that carries it.
    private static final List<String> OF_HOP = List.of("X-Outrider-To:", "req.fhdr(x-outrider-to)");

    private OutputSecrets() {}

    static List<String> kindsIn(String text, TemplateModel model) {
        List<SiteModel.Secrets> sites =
                model.http().stream().map(service -> service.site().secrets()).toList();
        return Stream.of(
                        found(
                                "hashes of passwords",
                                text,
                                sites.stream()
                                        .flatMap(site -> site.hashes().stream().limit(1))),
                        found(
                                "values of request_headers",
                                text,
                                sites.stream().flatMap(site -> site.headers().stream())),
                        found(
                                "the secret for forwarding between nodes",
                                text,
                                Stream.concat(
                                        OF_HOP.stream(), Stream.of(model.hop().key()))),
                        found(
                                "header or query values from router rules",
                                text,
                                rules(model)
                                        .flatMap(rule ->
                                                ASKS_FOR_VALUE.matcher(rule).results())
                                        .map(MatchResult::group)))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Returns the Traefik rules to search for secrets: those that may contain a rule copied from a container's label.
     */
    private static Stream<String> rules(TemplateModel model) {
        return Stream.of(
                        model.edgeRouters().stream().map(HopRouter::rule),
                        model.hop().closed().stream().map(HopModel.Refusal::rule),
                        model.http().stream().map(service -> service.routers().rule()))
                .flatMap(rules -> rules);
    }

    private static Optional<String> found(String kind, String text, Stream<String> secrets) {
        return secrets.filter(secret -> !secret.isEmpty()).distinct().anyMatch(text::contains)
                ? Optional.of(kind)
                : Optional.empty();
    }
}
