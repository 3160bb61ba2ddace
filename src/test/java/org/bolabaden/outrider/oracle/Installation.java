package org.bolabaden.outrider.oracle;

import java.util.Collections;
import java.util.EnumSet;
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
    /** What the owner of an installer's node adds in Traefik's directory, or as a further entry point. */
    private static final Set<Trait> BESIDE_THE_INSTALLER = EnumSet.of(
            Trait.CATCH_ALL,
            Trait.PATH_OF_ALL_HOSTS,
            Trait.WILDCARD_HOST,
            Trait.LOW_CATCH_ALL,
            Trait.CATCH_ALLS_THAT_NAME_A_HOST,
            Trait.FURTHER_ENTRY_POINTS,
            Trait.NAMES_LIKE_OURS);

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

    /** This one on the installer's files. Two traits tell the generator what those files have. */
    Installation byTheInstaller() {
        Set<Trait> kept = EnumSet.of(Trait.INSTALLER, Trait.TLS_AT_ENTRY_POINT, Trait.DEFAULT_ENTRY_POINT);
        traits.stream().filter(BESIDE_THE_INSTALLER::contains).forEach(kept::add);
        return new Installation(line, hop, kept);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isAtLeast(String other) {
        return Runtime.Version.parse(line + ".1").compareTo(Runtime.Version.parse(other + ".1")) >= 0;
    }

    boolean protectsHttpsEntryPoint() {
        return has(Trait.LOGIN_AT_ENTRY_POINT) || has(Trait.LIST_AT_ENTRY_POINT);
    }

    boolean givesTlsToRouters() {
        return has(Trait.TLS_AT_ENTRY_POINT) || has(Trait.TLS_OPTIONS_AT_ENTRY_POINT);
    }

    /** Whether the node has all that it needs to reach the owner by the PROXY hop, once the fleet has settled. */
    boolean hasProxyHop(int node, int owner, boolean tls) {
        return !hop.losesHaproxy(node) && beginsWithProxyHop(node, owner, tls);
    }

    private boolean beginsWithProxyHop(int node, int owner, boolean tls) {
        boolean endsAtInternal = tls && owner == 1 && has(Trait.INTERNAL_AT_443);
        return hop.hasHaproxy(node) && hop.takesProxyProtocol(owner) && !endsAtInternal;
    }

    /**
     * The schemes for which the node proves the PROXY hop to the owner after its start, whatever containers there are.
     */
    List<String> schemesToProve(int node, int owner) {
        boolean redirects = has(Trait.REDIRECTION) || has(Trait.INSTALLER);
        return (redirects ? Stream.of("https") : Stream.of("https", "http"))
                .filter(scheme -> node != owner && beginsWithProxyHop(node, owner, scheme.equals("https")))
                .toList();
    }

    /**
     * Whether applications must get the client's address. By headers they cannot where a user's own Traefik does not
     * believe the nodes' headers.
     */
    boolean owesTheAddress() {
        boolean allByProxy = hop == Hop.PROXY && !has(Trait.INTERNAL_AT_443);
        boolean believesNodes = has(Trait.TRUSTS_NODES) || has(Trait.TRUSTS_PRIVATE_NETWORKS);
        return has(Trait.INSTALLER) || allByProxy || believesNodes;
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
