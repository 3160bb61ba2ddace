package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * How a router with TLS spells its hosts: by name, with a final dot, or as {@link HostToRegexpRewriter}. Templates pass
 * each method the rule by name.
 *
 * @param placeholder the host that the rule names in their place; empty if it names its own
 * @param resolver the certificate resolver that has to be told the hosts, since the rule hides them; empty if there is
 *     none
 * @param dotted true if it names its own hosts {@linkplain HostToRegexpRewriter#withFinalDots with a final dot}
 * @param wildcard the certificate's name if the rule is for a pattern of hosts; else empty
 */
@RegisterForReflection
public record TlsHostMatcherSyntax(String placeholder, String resolver, boolean dotted, String wildcard) {
    /** The form of a router that has to spell its hosts as a label does. */
    public static final TlsHostMatcherSyntax BY_NAME = new TlsHostMatcherSyntax("", "", false, "");

    static TlsHostMatcherSyntax byPattern(String placeholder, String resolver) {
        return new TlsHostMatcherSyntax(placeholder, resolver, false, "");
    }

    static TlsHostMatcherSyntax withFinalDots(String resolver) {
        return new TlsHostMatcherSyntax("", resolver, true, "");
    }

    static TlsHostMatcherSyntax ofWildcard(ClaimedHost pattern, String placeholder, String resolver) {
        return new TlsHostMatcherSyntax(placeholder, resolver, false, pattern.text());
    }

    /**
     * Returns true if {@link #rule} differs from the given one. The router then needs a priority, and the syntax of
     * Traefik 3.
     */
    public boolean changes(String rule) {
        return !wildcard.isEmpty()
                || ((dotted || !placeholder.isEmpty())
                        && !HostToRegexpRewriter.in(rule).isEmpty());
    }

    /** Returns the rule to write. It is free text, so a template must quote it. */
    public String rule(String rule) {
        if (!changes(rule)) {
            return rule;
        }
        return dotted ? HostToRegexpRewriter.withFinalDots(rule) : HostToRegexpRewriter.write(rule, placeholder);
    }

    /** Returns the priority that Traefik would give the rule by name. */
    public int priority(String rule) {
        return Rule.length(rule);
    }

    /** Returns the key {@code domains} of the router's {@code tls} with a comma before it; empty if it needs none. */
    public String domains(String rule) {
        if (resolver.isEmpty() || !changes(rule)) {
            return "";
        }
        List<String> hosts = (wildcard.isEmpty() ? HostToRegexpRewriter.in(rule) : List.of(wildcard))
                .stream().map(ProxyConfigQuoting::yaml).toList();
        String others = hosts.size() > 1 ? ", sans: " + hosts.subList(1, hosts.size()) : "";
        return ", domains: [{main: " + hosts.getFirst() + others + "}]";
    }
}
