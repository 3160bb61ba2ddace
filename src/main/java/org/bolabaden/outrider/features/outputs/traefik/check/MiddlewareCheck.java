package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.GoRegexValidator;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/** Checks the references and values of an HTTP middleware. */
record MiddlewareCheck(UndefinedReferenceCheck references, ConfigFileErrors errors) {
    private static final Map<String, List<String>> REGEXES = Map.of(
            "redirectRegex", List.of("regex"),
            "replacePathRegex", List.of("regex"),
            "stripPrefixRegex", List.of("regex"),
            "headers", List.of("accessControlAllowOriginListRegex"),
            "forwardAuth", List.of("authResponseHeadersRegex"));

    void check(String name, int line, Table middleware) {
        String what = "middleware '" + name + "'";
        if (middleware.entries().size() != 1) {
            errors.add(line, what + " has " + middleware.entries().size() + " middleware types, expected one");
            return;
        }
        middleware
                .table("chain")
                .ifPresent(chain -> references.all(what, chain, "middlewares", ConfigElementKind.HTTP_MIDDLEWARE));
        middleware
                .table("errors")
                .ifPresent(errors -> references.one(what, errors, "service", ConfigElementKind.HTTP_SERVICE));
        REGEXES.forEach((kind, keys) -> middleware
                .table(kind)
                .ifPresent(table -> keys.forEach(key -> {
                    // A single value is one regular expression: it is not split at commas.
                    table.scalar(key)
                            .ifPresentOrElse(
                                    regex -> regex(what, regex),
                                    () -> table.scalars(key).forEach(regex -> regex(what, regex)));
                })));
        middleware.table("retry").ifPresent(retry -> attempts(what, line, retry));
    }

    private void regex(String what, Scalar regex) {
        GoRegexValidator.fault(regex.text())
                .ifPresent(error -> errors.add(
                        regex.line(), what + ": the regular expression " + regex.expression() + " is wrong: " + error));
    }

    private void attempts(String what, int line, Table retry) {
        if (retry.scalar("attempts")
                .map(Scalar::text)
                .filter(text -> text.matches("\\+?0*[1-9][0-9]*"))
                .isEmpty()) {
            errors.add(line, what + ": retry needs attempts, one or more");
        }
    }
}
