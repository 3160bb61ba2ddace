package org.bolabaden.outrider.features.outputs.traefik.check;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.GoRegexValidator;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Entry;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/**
 * Checks the rules, references and URLs in a file's {@code http} section. An error there disables a router or makes its
 * requests fail.
 */
final class HttpSectionCheck {
    private static final List<String> STRATEGIES = List.of("wrr", "p2c", "hrw", "leasttime");
    private static final List<String> FIRST_STRATEGIES = STRATEGIES.subList(0, 2);
    private static final TraefikVersion ALL_STRATEGIES = new TraefikVersion(3, 6, 0);
    private static final Set<String> SCHEMES = Set.of("http", "https", "h2c");

    private final DynamicConfigNameIndex definitions;
    private final ConfigFileErrors errors;
    private final UndefinedReferenceCheck references;
    private final TraefikDialect dialect;
    private final Rules rules;

    /** Whether the routers' rules are parsed, or are known to be valid. */
    enum Rules {
        CHECKED,
        KNOWN
    }

    private HttpSectionCheck(
            DynamicConfigNameIndex definitions, TraefikDialect dialect, Rules rules, ConfigFileErrors errors) {
        this.rules = rules;
        this.dialect = dialect;
        this.definitions = definitions;
        this.errors = errors;
        this.references = new UndefinedReferenceCheck(definitions, errors);
    }

    static void check(
            DynamicConfigFile file,
            DynamicConfigNameIndex definitions,
            Set<String> parents,
            TraefikDialect dialect,
            Rules rules,
            ConfigFileErrors errors) {
        HttpSectionCheck check = new HttpSectionCheck(definitions, dialect, rules, errors);
        each(file, ConfigElementKind.HTTP_ROUTER, (name, line, router) -> check.router(name, line, router, parents));
        each(file, ConfigElementKind.HTTP_SERVICE, check::service);
        each(file, ConfigElementKind.HTTP_MIDDLEWARE, new MiddlewareCheck(check.references, errors)::check);
    }

    /** Checks one named definition. */
    interface Check {
        void check(String name, int line, Table table);
    }

    /** Checks each definition of a kind. A definition without any key counts as an empty mapping. */
    static void each(DynamicConfigFile file, ConfigElementKind kind, Check check) {
        file.defined(kind).forEach((name, entry) -> check.check(name, entry.line(), tableOf(entry)));
    }

    private static Table tableOf(Entry entry) {
        return entry.value() instanceof Table table ? table : new Table(entry.line(), Map.of());
    }

    private void router(String name, int line, Table router, Set<String> parents) {
        String what = "router '" + name + "'";
        router.scalar("rule")
                .filter(rule -> !rule.text().isBlank())
                .ifPresentOrElse(rule -> rule(what, router, rule), () -> errors.add(line, what + " has no rule"));
        if (router.scalar("service").isEmpty() && !parents.contains(name)) {
            errors.add(line, what + " has no service");
        }
        references.one(what, router, "service", ConfigElementKind.HTTP_SERVICE);
        references.all(what, router, "middlewares", ConfigElementKind.HTTP_MIDDLEWARE);
        references.all(what, router, "parentRefs", ConfigElementKind.HTTP_ROUTER);
        router.table("tls").ifPresent(tls -> references.one(what, tls, "options", ConfigElementKind.TLS_OPTIONS));
    }

    private void rule(String what, Table router, Scalar rule) {
        if (rules == Rules.KNOWN
                || router.scalar("ruleSyntax")
                        .map(Scalar::text)
                        .orElse(dialect.oldRules() ? "v2" : "v3")
                        .equals("v2")) {
            return;
        }
        Rule.fault(rule.text(), Protocol.HTTP)
                .ifPresent(error -> errors.add(rule.line(), what + ": rule " + rule.expression() + ": " + error));
    }

    private void service(String name, int line, Table service) {
        String what = "service '" + name + "'";
        references.all(what, service, "middlewares", ConfigElementKind.HTTP_MIDDLEWARE);
        long types = service.entries().keySet().stream()
                .filter(key -> !key.equalsIgnoreCase("middlewares"))
                .count();
        if (types != 1) {
            errors.add(
                    line,
                    what + " has " + types
                            + " types, expected one of loadBalancer, weighted, failover, mirroring,"
                            + " highestRandomWeight");
            return;
        }
        service.table("loadBalancer").ifPresent(balancer -> loadBalancer(what, line, balancer));
        for (ChildServiceReferences.Child child : ChildServiceReferences.of(service)) {
            references.resolve(what, child.name(), ConfigElementKind.HTTP_SERVICE);
        }
        if (service.table("loadBalancer").isEmpty()
                && ChildServiceReferences.of(service).isEmpty()) {
            errors.add(line, what + " has no service to send requests to");
        }
        new ChildServiceReferences(definitions)
                .errors(name, service)
                .forEach(error -> errors.add(line, what + " " + error));
    }

    private void loadBalancer(String what, int line, Table balancer) {
        List<Table> servers = balancer.tables("servers");
        if (servers.isEmpty() && !isHostWithoutContainer(balancer)) {
            errors.add(line, what + " has no servers");
        }
        for (Table server : servers) {
            server.scalar("url")
                    .ifPresentOrElse(
                            url -> url(what, url), () -> errors.add(server.line(), what + ": a server has no url"));
        }
        List<String> strategies = dialect.version().isAtLeast(ALL_STRATEGIES) ? STRATEGIES : FIRST_STRATEGIES;
        balancer.scalar("strategy")
                .filter(strategy -> !strategies.contains(strategy.text()))
                .ifPresent(strategy -> errors.add(
                        strategy.line(),
                        what + ": strategy is " + strategy.shown() + ", expected " + String.join(" or ", strategies)));
        references.one(what, balancer, "serversTransport", ConfigElementKind.HTTP_TRANSPORT);
    }

    /**
     * Returns true if the load balancer is empty on purpose, to answer 503 for a discovered host whose containers are
     * gone. In any other service an empty list of servers is an error.
     */
    private static boolean isHostWithoutContainer(Table balancer) {
        return balancer.get("servers").isPresent()
                && balancer.list("servers").isEmpty()
                && balancer.scalar("serversTransport")
                        .filter(transport -> transport.text().equals(":hosts"))
                        .isPresent();
    }

    private void url(String what, Scalar url) {
        try {
            URI uri = new URI(url.text());
            if (uri.getScheme() != null && SCHEMES.contains(uri.getScheme()) && uri.getRawAuthority() != null) {
                return;
            }
        } catch (URISyntaxException wrong) {
            // A URL that cannot be parsed is reported below, like any other wrong URL.
        }
        errors.add(url.line(), what + ": url is " + url.shown() + ", expected a URL such as http://10.8.0.1:8080");
    }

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
                            regex.line(),
                            what + ": the regular expression " + regex.expression() + " is wrong: " + error));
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
}
