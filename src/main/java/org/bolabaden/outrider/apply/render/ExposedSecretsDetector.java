package org.bolabaden.outrider.apply.render;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.render.model.HopModel;
import org.bolabaden.outrider.apply.render.model.HopRouter;
import org.bolabaden.outrider.apply.render.model.SiteModel;
import org.bolabaden.outrider.apply.render.model.TemplateModel;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Finds the secrets in an output that every user of the machine can read.
 *
 * <p>Outrider reports such a file and leaves its mode alone. It cannot know which user the proxy runs as, and a proxy
 * that may not read its file serves nothing. A closed directory protects each new version of the file too.
 */
final class ExposedSecretsDetector {
    // Finds Header and Query matchers in a Traefik rule. Their values may be secrets, such as a key that bypasses
    // access control.
    private static final Pattern ASKS_FOR_VALUE = Pattern.compile("\\b(Header|Query)(Regexp)?\\(`[^`]+`,");
    // Only the running sidecar knows the secret that Traefik sends to HAProxy for a hop, so lint looks for the header
    // that carries it.
    private static final List<String> OF_HOP = List.of("X-Outrider-To:", "req.fhdr(x-outrider-to)");

    private ExposedSecretsDetector() {}

    /**
     * Returns a warning with the remedy; empty if the file is missing, is not readable by all, or has no secret. The
     * text is requested only if all users can read the file.
     */
    static Optional<String> exposure(Path output, TemplateModel model, Supplier<String> text) {
        List<String> kinds = SecretFile.isExposed(output) ? kindsIn(text.get(), model) : List.of();
        Path directory = output.toAbsolutePath().getParent();
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of(output + ": has " + String.join(" and ", kinds)
                        + ", and everybody on this machine can read it; change " + directory
                        + " to have the proxy's group and mode 750");
    }

    private static List<String> kindsIn(String text, TemplateModel model) {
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
