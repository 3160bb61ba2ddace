package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A node's statement that one of its containers serves a host or a port, by any kind of label.
 *
 * @param host its text is empty for {@code outrider.tcp}, which asks for a port alone
 * @param port the port of a passthrough name or of {@code outrider.tcp}; else 0
 * @param id tells the claim from the others of its node. A passthrough name is one claim, whichever routers it has
 * @param since when its node first had the container
 * @param gone when the container went; empty while it runs
 */
public record RouteClaim(
        ClaimedHost host,
        int port,
        NodeName node,
        String id,
        Requester requester,
        Requests requests,
        AccessControl access,
        CopyPolicy copyPolicy,
        Sharing sharing,
        Instant since,
        Optional<Instant> gone) {

    public static final Comparator<RouteClaim> OLDEST_FIRST = Comparator.comparing(RouteClaim::since)
            .thenComparing(RouteClaim::node)
            .thenComparing(RouteClaim::application)
            .thenComparing(claim -> claim.requests().rule());

    /** The kind of label that makes a claim. */
    public enum Source {
        /** An HTTP router whose TLS any node can end. */
        TRAEFIK,
        /** {@code outrider.http} or {@code outrider.tcp}. */
        OUTRIDER,
        /** A TCP router, whose connections are passed through. */
        TCP_ROUTER,
        /** HTTP routers whose connections are passed through, because they ask for client certificates. */
        CLIENT_CERTIFICATE
    }

    /** What the other nodes do with the claim's clients. Only a passthrough name may be other than shared. */
    public enum Sharing {
        SHARED,
        /** They close its connections. */
        CLOSED,
        /** They act as if the claim did not exist. */
        LOCAL_ONLY
    }

    /**
     * The router or container that makes a claim.
     *
     * @param name a router with its provider, or the name in a label of Outrider's; empty for a passthrough name that
     *     has stopped
     * @param project its Compose project, if its node tells that
     * @param application the labels' names for the container, for the user; copies have the same
     */
    public record Requester(Source source, String name, Optional<String> project, String application) {

        public static Requester router(Source source, String name, String application) {
            return new Requester(source, name, Optional.empty(), application);
        }

        public static Requester label(RegistrySection section, String name, Optional<String> project) {
            return new Requester(Source.OUTRIDER, name, project, "the label outrider." + section.key());
        }
    }

    /**
     * Which requests for a host a container asks to serve.
     *
     * @param all whether the rule takes every request for the host
     * @param whole whether its node shares it for the whole host
     * @param priorities its router's priority for each scheme that it serves
     */
    public record Requests(String rule, boolean all, boolean whole, Map<EntryPointScheme, Integer> priorities) {

        /** The requests of a label of Outrider's, which has neither rule nor priority. */
        public static final Requests ALL = new Requests("", true, true, Map.of());
    }

    /**
     * The authentication and address restrictions in front of a container that claims a host.
     *
     * @param allowed the address ranges that it lets in; empty for all
     * @param middleware its auth middleware, or a middleware that may be one
     * @param byAddress whether its response may depend on the client's address
     * @param named its access middlewares other than address lists; empty too if its node's release does not name them
     */
    public record AccessControl(
            List<String> allowed, AuthMiddlewarePresence middleware, boolean byAddress, List<AccessMiddleware> named) {
        public static final AccessControl NONE = new AccessControl(List.of(), AuthMiddlewarePresence.NONE, false);

        /**
         * The address list or the client certificates of a passthrough name. Only the rules for passthrough names
         * compare them.
         */
        public static final AccessControl OF_CONNECTIONS =
                new AccessControl(List.of(), AuthMiddlewarePresence.NONE, true);

        /** Creates the access control of a container whose node does not name its middlewares. */
        public AccessControl(List<String> allowed, AuthMiddlewarePresence middleware, boolean byAddress) {
            this(allowed, middleware, byAddress, List.of());
        }

        /**
         * Describes the access control for the user, as a suffix: {@code , with authentication, behind staff
         * (basicauth), for 10.0.0.0/8}.
         */
        public String description() {
            String names = named.stream()
                    .filter(one -> !one.equals(AccessMiddleware.BYPASSED_BY_PLAIN_HTTP))
                    .map(AccessMiddleware::toString)
                    .collect(Collectors.joining(" and "));
            return (middleware == AuthMiddlewarePresence.LOGIN ? ", with authentication" : "")
                    + (names.isEmpty() ? "" : ", behind " + names)
                    + (allowed.isEmpty() ? "" : ", for " + String.join(", ", allowed))
                    + (isBypassed() ? ", but plain HTTP bypasses that protection" : "");
        }

        /** Returns true if neither lacks a part of the other. */
        public boolean letsInLike(AccessControl other) {
            return !lacksPartOf(other) && !other.lacksPartOf(this);
        }

        /** Returns true if the other has a narrower address list, or an access middleware that this one has not. */
        boolean lacksPartOf(AccessControl other) {
            return lacksListOf(other) || lacksMiddlewareOf(other) || (isBypassed() && other.holdsAtPlainHttp());
        }

        private boolean lacksListOf(AccessControl other) {
            return other.limitsAddresses()
                    && (allowed.isEmpty() || !allowed.stream().allMatch(other::allows));
        }

        private boolean allows(String range) {
            return allowed.contains(range)
                    || AddressRange.parse(range)
                            .filter(one -> one.isWithin(allowed))
                            .isPresent();
        }

        boolean limitsAddresses() {
            return !allowed.isEmpty() && !allowed.contains("0.0.0.0/0");
        }

        private boolean lacksMiddlewareOf(AccessControl other) {
            if (middleware == AuthMiddlewarePresence.NONE && other.middleware == AuthMiddlewarePresence.LOGIN) {
                return true;
            }
            List<AccessMiddleware> lacking = new ArrayList<>(other.named);
            lacking.remove(AccessMiddleware.BYPASSED_BY_PLAIN_HTTP);
            named.forEach(
                    own -> lacking.stream().filter(own::isLike).findFirst().ifPresent(lacking::remove));
            return !lacking.isEmpty();
        }

        boolean isBypassed() {
            return named.contains(AccessMiddleware.BYPASSED_BY_PLAIN_HTTP);
        }

        private boolean holdsAtPlainHttp() {
            return !isBypassed() && (limitsAddresses() || middleware != AuthMiddlewarePresence.NONE);
        }
    }

    /** Returns a claim by {@code outrider.http} that no container is behind, to ask the rules for names about it. */
    static RouteClaim published(String host, NodeName node, Instant since, Optional<Instant> gone) {
        ClaimedHost name = new ClaimedHost(host);
        Requester label = Requester.label(RegistrySection.HTTP, host, Optional.empty());
        return new RouteClaim(
                name,
                0,
                node,
                host,
                label,
                Requests.ALL,
                AccessControl.NONE,
                CopyPolicy.UNSAID,
                Sharing.SHARED,
                since,
                gone);
    }

    public Source source() {
        return requester.source();
    }

    public String application() {
        return requester.application();
    }

    public boolean hasHost() {
        return !host.text().isEmpty();
    }

    /** Returns true if other nodes cannot end the TLS of its connections. */
    public boolean isPassthrough() {
        return source() == Source.TCP_ROUTER || source() == Source.CLIENT_CERTIFICATE;
    }

    public boolean isShared() {
        return sharing == Sharing.SHARED;
    }

    public ClaimedPlace place() {
        return switch (source()) {
            case TRAEFIK -> ClaimedPlace.route(host.text(), requests.rule());
            case OUTRIDER -> hasHost() ? ClaimedPlace.site(host.text()) : ClaimedPlace.port(port);
            case TCP_ROUTER, CLIENT_CERTIFICATE -> ClaimedPlace.passthrough(host.text(), port);
        };
    }

    /** Returns the part of this claim that is about that scheme. */
    public RouteClaim at(EntryPointScheme scheme) {
        Map<EntryPointScheme, Integer> priorities = new EnumMap<>(EntryPointScheme.class);
        Optional.ofNullable(requests.priorities().get(scheme)).ifPresent(priority -> priorities.put(scheme, priority));
        Requests part = new Requests(requests.rule(), requests.all(), requests.whole(), priorities);
        return new RouteClaim(host, port, node, id, requester, part, access, copyPolicy, sharing, since, gone);
    }

    public boolean serves(EntryPointScheme scheme) {
        return requests.priorities().containsKey(scheme);
    }

    /** Returns true if one of the claims is for HTTPS alone, and the other for plain HTTP alone. */
    boolean isAtOtherSchemeThan(RouteClaim other) {
        Set<EntryPointScheme> own = requests.priorities().keySet();
        return !own.isEmpty()
                && Collections.disjoint(own, other.requests.priorities().keySet());
    }

    public boolean isProtected() {
        return !access.equals(AccessControl.NONE);
    }

    public boolean runs() {
        return gone.isEmpty();
    }

    /**
     * Returns true if both claims are for copies of one application. If both are labelled {@code one-at-a-time}, their
     * application names may differ.
     */
    boolean isCopyOf(RouteClaim other) {
        boolean inTurn =
                copyPolicy.takesTurns() && other.copyPolicy.takesTurns() && isProtected() == other.isProtected();
        return hasRuleOf(other) && letsInLike(other) && (application().equals(other.application()) || inTurn);
    }

    public boolean hasRuleOf(RouteClaim other) {
        return source() == other.source() && requests.rule().equals(other.requests.rule());
    }

    boolean letsInLike(RouteClaim other) {
        return access.letsInLike(other.access);
    }

    /**
     * Returns true if both containers want the same requests for the host. One with Traefik's labels always competes
     * with one labelled {@code outrider.http}, since the two kinds never share a host.
     */
    boolean competesWith(RouteClaim other) {
        return source() != other.source() || hasRuleOf(other) || (requests.all() && other.requests.all());
    }

    /**
     * Returns true if the routers of both claims have the same priority, so that Traefik could not choose between them.
     * If both serve HTTPS, only that priority counts: the plain HTTP router with the same rule may belong to another
     * container, such as one that redirects to HTTPS.
     */
    boolean ranksLike(RouteClaim other) {
        Map<EntryPointScheme, Integer> own = requests.priorities();
        Map<EntryPointScheme, Integer> others = other.requests.priorities();
        EntryPointScheme deciding =
                own.containsKey(EntryPointScheme.HTTPS) && others.containsKey(EntryPointScheme.HTTPS)
                        ? EntryPointScheme.HTTPS
                        : EntryPointScheme.HTTP;
        return own.containsKey(deciding) && own.get(deciding).equals(others.get(deciding));
    }

    /**
     * Returns true if this container loses requests to the other, a different application that wants them too: by a
     * lower priority, or by being younger where priorities do not decide.
     */
    boolean yieldsTo(RouteClaim other) {
        boolean younger = OLDEST_FIRST.compare(this, other) > 0;
        boolean lower = requests.priorities().entrySet().stream()
                .anyMatch(own ->
                        own.getValue() < other.requests.priorities().getOrDefault(own.getKey(), Integer.MIN_VALUE));
        return competesWith(other)
                && !isCopyOf(other)
                && (lower || (younger && (source() != other.source() || ranksLike(other))));
    }

    /** Describes the claim for the user: {@code node1 (router shop@docker)}. */
    public String description() {
        return node + " (" + application() + access.description() + ")";
    }
}
