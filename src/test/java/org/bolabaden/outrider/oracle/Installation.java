package org.bolabaden.outrider.oracle;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all set-ups of one fleet share: the release of Traefik, the hop, and the static configuration.
 *
 * @param line such as 3.7
 */
record Installation(String line, Hop hop, Set<Trait> traits) {
    Installation {
        traits = Collections.unmodifiableSet(new TreeSet<>(traits));
    }

    static Installation draw(Dice dice, String line, Hop hop) {
        Set<Trait> traits = Stream.of(Trait.values())
                .filter(trait -> dice.chance(trait.percent()))
                .collect(Collectors.toCollection(TreeSet::new));
        Installation drawn = new Installation(line, hop, traits);
        if (drawn.has(Trait.INTERNAL_AT_443)) {
            drawn = drawn.without(Trait.INTERNAL_PORT);
        }
        return drawn.isAtLeast("3.7") ? drawn : drawn.without(Trait.WILDCARD_HOST);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isAtLeast(String other) {
        return Runtime.Version.parse(line + ".1").compareTo(Runtime.Version.parse(other + ".1")) >= 0;
    }

    boolean givesTlsToRouters() {
        return has(Trait.TLS_AT_ENTRY_POINT) || has(Trait.TLS_OPTIONS_AT_ENTRY_POINT);
    }

    /** The schemes for which the node has all that it needs to reach the owner by the PROXY hop. */
    List<String> schemesByProxy(int node, int owner) {
        if (node == owner || !hop.hasHaproxy(node) || !hop.takesProxyProtocol(owner)) {
            return List.of();
        }
        boolean reachesWebsecure = owner != 1 || !has(Trait.INTERNAL_AT_443);
        return Stream.of("https", "http")
                .filter(scheme -> scheme.equals("https") ? reachesWebsecure : !has(Trait.REDIRECTION))
                .toList();
    }

    Installation without(Trait trait) {
        return new Installation(
                line, hop, traits.stream().filter(one -> one != trait).collect(Collectors.toSet()));
    }

    @Override
    public String toString() {
        return "Traefik " + line + ", hop " + hop + ", " + traits;
    }
}
