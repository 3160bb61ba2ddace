package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * A router of Traefik with its definition.
 *
 * @param name with its provider, as Traefik lists it: {@code websecure-shop@docker}
 * @param shortName without the entry point that Traefik puts in front when it splits a router: {@code shop@docker}
 * @param rule in the syntax of Traefik 3; empty if it cannot be read or translated
 */
public record Router(
        Protocol protocol, String name, String shortName, TraefikConfigTree definition, Optional<Rule> rule)
        implements ConfigElement {
    private static final List<String> OWN_MIDDLEWARES = List.of(":retry", ":once", ":hop");
    private static final Pattern ABOUT_A_RULE = Pattern.compile("\\b(rule|matcher|regexp)\\b");
    private static final Pattern QUOTED_LOGIN = Pattern.compile("(?s)((?:Basic|Digest)User):.*");

    /** Parses the rule, in that syntax unless the router names its own. */
    static Router of(
            Protocol protocol, String name, String shortName, TraefikConfigTree definition, Rule.Syntax usual) {
        try {
            return new Router(protocol, name, shortName, definition, Optional.of(readRule(definition, usual)));
        } catch (RuleException unreadable) {
            return new Router(protocol, name, shortName, definition, Optional.empty());
        }
    }

    private static Rule readRule(TraefikConfigTree definition, Rule.Syntax usual) {
        Rule.Syntax syntax = switch (definition.at("ruleSyntax").text()) {
            case "v2" -> Rule.Syntax.V2;
            case "v3" -> Rule.Syntax.V3;
            default -> usual;
        };
        return Rule.read(definition.at("rule").text(), syntax);
    }

    /** The rule as it is written. */
    public String ruleText() {
        return definition.at("rule").text();
    }

    /** Returns why the router's rule could not be read; empty if it could. */
    public Optional<String> ruleFault() {
        try {
            var _ = readRule(definition, Rule.Syntax.V3);
            return Optional.empty();
        } catch (RuleException unreadable) {
            return Optional.ofNullable(unreadable.getMessage());
        }
    }

    /** The priority that is set, or else the length of the rule. Clamped, so that adding to it does not overflow. */
    public int priority() {
        long set = definition.at("priority").node().asLong();
        return set == 0 ? defaultPriority() : Math.clamp(set, Integer.MIN_VALUE / 2, Integer.MAX_VALUE / 2);
    }

    /** Traefik 3.8 does not count the two stars of a double wildcard. */
    private int defaultPriority() {
        String text = ruleText();
        long doubleWildcards = text.contains("**.")
                ? rule().stream()
                        .flatMap(Rule::matchers)
                        .filter(RuleMatcherEvaluator::isOfAnyDepth)
                        .count()
                : 0;
        return Rule.length(text) - 2 * (int) doubleWildcards;
    }

    /**
     * The router's entry points. Empty for a child router; in files and labels, empty also stands for the default ones.
     */
    public List<String> entryPoints() {
        return definition.at("entryPoints").texts();
    }

    /** The full name of the TLS options, or {@code default}; empty for a router without TLS. */
    public Optional<String> tlsOptions() {
        String options = definition.at("tls", "options").text();
        return definition.at("tls").exists()
                ? Optional.of(
                        options.isEmpty() || options.equals(TlsOptions.DEFAULT) ? TlsOptions.DEFAULT : qualify(options))
                : Optional.empty();
    }

    /** Returns true if the router has TLS options other than the default ones. */
    public boolean hasOwnTlsOptions() {
        return tlsOptions()
                .filter(options -> !options.equals(TlsOptions.DEFAULT))
                .isPresent();
    }

    /** The full name of the service; empty text for a parent router, which has none. */
    public String service() {
        String service = definition.at("service").text();
        return service.isEmpty() ? "" : qualify(service);
    }

    /** The full names of the middlewares. The API lists those of the entry point first. */
    public List<String> middlewares() {
        return references("middlewares");
    }

    /** The full names of the parent routers; empty for a root router. */
    public List<String> parentRefs() {
        return references("parentRefs");
    }

    private List<String> references(String key) {
        return definition.at(key).texts().stream().map(this::qualify).toList();
    }

    /** Returns true if the router takes all requests or connections for a host that it does not name. */
    public boolean isCatchAll() {
        return rule.filter(read -> read.reachOfAnyHost() == RuleHostCoverage.ALL)
                .isPresent();
    }

    /** Returns false if Traefik found an error in the router and does not serve it. */
    public boolean enabled() {
        return !definition.at("status").text().equals("disabled");
    }

    /** Returns why Traefik does not serve the router, in Traefik's words; empty if it does. */
    public Optional<String> refusal() {
        return enabled() ? Optional.empty() : Optional.of(errors());
    }

    /** Returns Traefik's errors and warnings about the router, without the secrets that they may quote. */
    public String errors() {
        String errors = String.join("; ", definition.at("error").texts());
        // An error about a rule may quote a single value of it, which TraefikRuleRedactor would not recognise.
        if (ABOUT_A_RULE.matcher(errors).find()
                && !TraefikRuleRedactor.of(ruleText()).equals(ruleText())) {
            return "its rule is invalid";
        }
        return QUOTED_LOGIN.matcher(errors).replaceFirst("$1");
    }

    /** Returns true if its container is refused, so that Traefik has a {@link WithheldRule} in place of this one's. */
    public boolean isWithheld() {
        return definition.at(WithheldRule.KEY).exists();
    }

    /** Returns true if Outrider wrote this router. */
    public boolean isOwn() {
        return isOwn(name, definition);
    }

    /**
     * Returns true if this or an earlier release of Outrider wrote the router, with or without an entry point before
     * its name.
     */
    public static boolean isOwn(String name, TraefikConfigTree definition) {
        if (!name.endsWith("@" + FileConfigParser.PROVIDER)) {
            return false;
        }
        return name.startsWith(":")
                || definition.at("entryPoints").texts().stream()
                        .anyMatch(entryPoint -> name.startsWith(entryPoint + "-:"))
                || definition.at("middlewares").texts().stream()
                        .anyMatch(middleware -> OWN_MIDDLEWARES.stream().anyMatch(middleware::startsWith))
                || (name.indexOf(':') >= 0 && definition.at("service").text().equals("noop@internal"));
    }

    @Override
    public List<String> unknownKeys() {
        return UnknownConfigKeyFinder.of(definition, protocol.key(), "routers").stream()
                .filter(key -> !key.equals(WithheldRule.KEY))
                .toList();
    }
}
