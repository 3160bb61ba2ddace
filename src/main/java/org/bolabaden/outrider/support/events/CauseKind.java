package org.bolabaden.outrider.support.events;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Set;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** The kinds of cause. Their words are public: the API, the history, metrics and webhooks have them. */
public enum CauseKind implements LowerCaseEnum {
    // Nodes
    /** A host is down, or all its backends are. */
    NODE,
    /** A proxy is dead. */
    PROXY,
    /** A node's Outrider does not answer. */
    SIDECAR,
    /** This node is cut off, or has lost its own address. */
    ISOLATION,
    /** Only a third node reaches a node. */
    LINK,
    /** The hop to another node is broken. */
    HOP(Trait.DEGRADES),
    /** An operator has taken something out. */
    DRAIN,
    /** The nodes disagree. */
    SKEW,
    /** The nodes' entry points or their middlewares differ. */
    DRIFT,
    /** This node was removed from the fleet. */
    REMOVED,
    /** A removed node runs again. */
    RETURNED,
    /** A node is missing from the list of nodes. */
    UNLISTED,
    /** A node's address in the list is wrong. */
    ADDRESS,
    /** The fleet has more containers than Outrider is made for. */
    FLEET_SIZE,

    // Services
    /** No backend serves. */
    SERVICE,
    /** One backend is down or flaps. */
    BACKEND,
    /** Checks fail for a reason outside their backends. */
    CHECK,
    /** Backends that are down get requests. */
    PANIC(Trait.DEGRADES),
    /** A service, a proxy or a file is not ready, by plan or for a moment. */
    NOT_READY(Trait.DEGRADES),
    /** A name serves nothing through one proxy or all. */
    VISIT(Trait.MEASURED, Trait.FAILS_CLIENTS),
    /** Some requests fail while the site answers. */
    FAILING(Trait.MEASURED),
    /** Requests fail at one backend of a service, while its other backends answer. */
    OUTLIER(Trait.MEASURED),
    /** All backends are slow. */
    OVERLOADED(Trait.MEASURED),
    /** The proxy was not seen to serve a name. */
    UNVERIFIED,
    /** A step fails in DNS, at the hop or on the container's node. */
    NAME,
    /** This node's proxy lacks a router or a certificate. */
    FRONT_DOOR,

    // Containers
    /** The last container of a name has stopped. */
    GONE,
    /** One copy has crashed. */
    CRASHED,
    /** A service goes down again and again. */
    CRASH_LOOP(Trait.FAILS_CLIENTS),
    /** A release has failed in a redeploy, and its site has the maintenance page. */
    RELEASE(Trait.MEASURED),
    /** A container is not ready yet. */
    STARTING,
    /** The owner is replacing the last container of a name. */
    UPDATING(Trait.DEGRADES),
    /** The paths of a host with client certificates lie on different nodes. */
    SPLIT_HOST,
    /** Different applications ask for one name or port. */
    OWNER,
    /** Copies do not share their clients as their labels say. */
    COPIES,
    /** Containers have newly become a pool. Only the history and nodes of 0.8.0 still have it. */
    POOL,
    /** A pattern of hosts is not shared, because services.yaml does not name it. */
    PATTERN,
    /** Only this node serves a router, although its owner has not asked for that. */
    LOCAL_ONLY,
    /** Copies have different logins or allowlists. */
    GUARDS,
    /** A login is set up wrongly. */
    LOGIN,
    /** A host's TLS options do not hold everywhere. */
    TLS_OPTIONS,
    /** A catch-all router is in the way. */
    CATCH_ALL,

    // Data
    /** A rival of a single copy is refused. */
    SECOND_COPY,
    /** Two copies with their own data have had clients. */
    TWO_COPIES,
    /** A single copy is served although no other node has confirmed its record. */
    OWN_RECORD,
    /** This node cannot tell which copy may serve. */
    TURN,
    /** Another copy would take the writes. */
    STAND_IN,
    /** A name or port has gone to another container. */
    MOVE,
    /** Sessions last at a copy that no longer serves. */
    LASTING_SESSIONS,
    /** A pool of Redis servers has a replica. */
    REPLICA(Trait.MEASURED, Trait.FAILS_CLIENTS),
    /** A Redis primary refuses writes or new clients. */
    WRITES_REFUSED(Trait.MEASURED),
    /** A failover would fail, or lose writes. */
    FAILOVER,
    /** A Redis primary has restarted empty. */
    DATA_LOSS(Trait.MEASURED),

    // Ports
    /** HAProxy cannot bind a port. */
    HELD_PORT(Trait.FAILS_CLIENTS),
    /** Another program has a container's port. */
    TAKEN_PORT(Trait.FAILS_CLIENTS),
    /** A port is closed to its clients. */
    CLOSED_PORT,
    /** A local server has the port of its service. */
    OWN_PORT,

    // This node's files and parts
    /** The files have an error, and an earlier registry runs. */
    REGISTRY(Trait.DEGRADES),
    /** A change of the registry is held. */
    REGISTRY_HELD(Trait.DEGRADES),
    /** The registry cannot be fetched. */
    DISTRIBUTION(Trait.DEGRADES),
    /** The nodes have different versions of the registry. */
    EDITION(Trait.MEASURED),
    /** Two changes of the registry are in conflict. */
    CONFLICT(Trait.MEASURED),
    /** A file of the user's is not read. */
    UNREAD,
    /** The API does not listen where it should. */
    LISTEN,
    /** A thread of the sidecar hangs. */
    STUCK,
    /** A node names a Traefik that is not its own. */
    EDGE,
    /** A default keeps something closed that the user may want open. */
    CLOSED_BY_DEFAULT,
    /** A shared name may let strangers in. Only the history and nodes of 0.7.0 still have it. */
    SHARED,
    /** The installer's firewall rules against forged client addresses are not loaded. */
    FIREWALL,
    /** An output is not in force. */
    OUTPUT(Trait.DEGRADES),
    /** A reload command fails. */
    RELOAD,
    /** Outrider's small files for Traefik cannot be written. */
    ROUTERS(Trait.MEASURED),
    /** HAProxy's runtime socket takes no commands. */
    SOCKET(Trait.DEGRADES, Trait.FAILS_CLIENTS),
    /** HAProxy lacks the servers of a service. */
    NOT_STEERED,
    /** HAProxy has other servers than the registry. */
    HAPROXY_DIFFERS,
    /** Outrider changes nothing in HAProxy, and says what it would have changed. */
    OBSERVING,
    /** Traefik's routers cannot be read. */
    DISCOVERY(Trait.DEGRADES),
    /** This node's public DNS records are not right. */
    DNS(Trait.DEGRADES),
    /** A certificate is missing or ends soon. */
    CERTIFICATE,
    /** A source or an applier keeps failing. */
    PART(Trait.MEASURED),
    /** A receiver does not take messages. */
    RECEIVER(Trait.MEASURED),
    /** A kind that only a later release knows. */
    OTHER;

    private enum Trait {
        DEGRADES,
        MEASURED,
        FAILS_CLIENTS
    }

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Trait> traits;

    CauseKind(Trait... traits) {
        this.traits = Set.of(traits);
    }

    /** Returns the kind with that word, or {@link #OTHER}. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static CauseKind of(String word) {
        return LowerCaseEnum.of(values(), word).orElse(OTHER);
    }

    @JsonValue
    @Override
    public String word() {
        return LowerCaseEnum.super.word();
    }

    /**
     * Returns true if the status is {@code degraded} although no service is down. Scripts depend on which kinds do
     * that.
     */
    public boolean degrades() {
        return traits.contains(Trait.DEGRADES);
    }

    /** Returns true if such a cause is evidence by itself. The others are the work of a finder, and only explain. */
    public boolean isMeasured() {
        return degrades() || traits.contains(Trait.MEASURED);
    }

    /**
     * Returns true if clients lose the service although it does not count as down, so that messages have the level
     * {@code error}.
     */
    public boolean failsClients() {
        return traits.contains(Trait.FAILS_CLIENTS);
    }

    /** Returns true if the title of such a cause only says that its site is down, and leaves the reason to the rest. */
    public boolean isOutageOfOneSite() {
        return this == SERVICE || this == GONE || this == VISIT;
    }
}
