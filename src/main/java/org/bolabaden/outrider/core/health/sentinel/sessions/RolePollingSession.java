package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplicaInfoReply;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.bolabaden.outrider.support.redis.Reply;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Asks one Redis server for its ROLE: every second, every 200 ms if this node could be cut off with it, and every 25 ms
 * when the primary may change soon. It sends one request at a time. A request without a response in half a second ends
 * the connection, because a stopped process keeps its connections open. Confined to its event loop.
 *
 * <p>While nothing happens, a replica gets {@code INFO replication} in place of every fifth {@code ROLE}. That reply
 * also has the replica's priority.
 */
final class RolePollingSession {
    private static final Duration CALM = Duration.ofSeconds(1);
    // The interval of ROLE requests to the primary in use. It adds to the time that PartitionState needs to notice a
    // network cut, during which the primary still takes writes.
    private static final Duration OFFERED = Duration.ofMillis(200);
    // The shortest pause by which those requests stay in step with the other timers.
    private static final Duration IN_STEP = Duration.ofMillis(180);
    private static final Duration URGENT = Duration.ofMillis(25);
    private static final Duration INFO_EVERY = Duration.ofMillis(4_500);
    // After a refusal INFO is asked less often, because Redis logs each refusal of its ACL.
    private static final Duration INFO_AFTER_REFUSAL = Duration.ofMinutes(1);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(500);
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);
    private static final Duration MAX_URGENT_WAIT = Duration.ofMillis(50);
    // A server that breaks the protocol is not Redis and will hardly become one, so it is retried rarely.
    private static final Duration MAX_WAIT_AFTER_PROTOCOL_ERROR = Duration.ofSeconds(30);

    private final ConnectionTarget target;
    private final RedisConnector connector;
    private final InstantSource clock;
    private final RolePollingSessions listener;

    private int failedAttempts;
    private boolean urgent;
    private boolean offered;
    private boolean watchedClosely;
    private @Nullable RedisConnection connection;
    private long timer = -1;
    private int generation;
    private Deadline steadyFrom = Deadline.now();
    private @Nullable RedisRole lastRole;
    private Instant lastAsked = Instant.EPOCH;
    private Deadline infoDue = Deadline.now();
    private boolean closed;
    private @Nullable PrimaryInfoPoller infoPoller;

    RolePollingSession(
            ConnectionTarget target, RedisConnector connector, InstantSource clock, RolePollingSessions listener) {
        this.target = target;
        this.connector = connector;
        this.clock = clock;
        this.listener = listener;
    }

    ConnectionTarget target() {
        return target;
    }

    Optional<RedisConnection> connection() {
        return Optional.ofNullable(connection);
    }

    /**
     * Sets how often the server is asked from now on.
     *
     * @param soon whether the primary may change soon
     * @param primary whether this server is the offered primary
     * @param closely whether this node could be cut off with it
     */
    void setPace(boolean soon, boolean primary, boolean closely) {
        boolean sooner = (soon && !urgent) || (closely && offered && !watchedClosely);
        watchedClosely = closely;
        urgent = soon;
        if (primary && !offered) {
            infoPoller = null;
        }
        offered = primary;
        // If a timer is waiting for the next ROLE request or connection attempt, make that attempt or request now.
        if (sooner && timer >= 0) {
            wake(Duration.ZERO);
        }
    }

    void connect() {
        if (closed) {
            return;
        }
        int attempt = ++generation;
        connector.connect(target, attempt, RESPONSE_TIMEOUT).onComplete(done -> {
            if (closed || attempt != generation) {
                if (done.succeeded()) {
                    done.result().close();
                }
            } else if (done.succeeded()) {
                connection = done.result();
                steadyFrom = Deadline.after(CALM);
                done.result().listen(message -> {}, why -> lost(attempt, why));
                ask();
            } else {
                lost(attempt, done.cause());
            }
        });
    }

    private void ask() {
        RedisConnection current = connection;
        if (current == null) {
            return;
        }
        int attempt = generation;
        Instant asked = clock.instant();
        if (lastRole instanceof RedisRole.Replica && !urgent && infoDue.hasPassed()) {
            askForInfo(current, attempt, asked);
            return;
        }
        current.ask(RESPONSE_TIMEOUT, "ROLE").onComplete(done -> {
            if (attempt != generation) {
                return;
            }
            if (done.succeeded()) {
                answered(attempt, done.result(), asked);
            } else {
                lost(attempt, done.cause());
            }
        });
    }

    /**
     * Asks a replica for its role and priority. After a refusal, or a response that is no replica's, it asks for ROLE
     * at once.
     */
    private void askForInfo(RedisConnection current, int attempt, Instant asked) {
        current.ask(RESPONSE_TIMEOUT, "INFO", "replication").onComplete(done -> {
            if (attempt != generation) {
                return;
            }
            if (done.failed() && !(done.cause() instanceof RedisErrorReplyException)) {
                lost(attempt, done.cause());
                return;
            }
            infoDue = Deadline.after(done.succeeded() ? INFO_EVERY : INFO_AFTER_REFUSAL);
            Optional<ReplicaInfoReply> info =
                    done.succeeded() ? ReplicaInfoReply.parse(done.result().text()) : Optional.empty();
            info.ifPresent(reply -> listener.promotable(this, reply.promotable()));
            info.ifPresentOrElse(reply -> heard(Optional.of(reply.role()), asked), this::ask);
        });
    }

    private void answered(int attempt, Reply reply, Instant asked) {
        Optional<RedisRole> role = ReplyParser.role(reply);
        // A replica whose primary has no address still counts as a valid reply.
        if (role.isEmpty() && reply.words().indexOf("slave") != 0) {
            lost(attempt, new RedisProtocolException("its answer to ROLE is not understood"));
            return;
        }
        heard(role, asked);
    }

    private void heard(Optional<RedisRole> role, Instant asked) {
        lastRole = role.orElse(null);
        lastAsked = asked;
        // Only a connection that lasted resets the backoff; else a server that answers and hangs up is redialled
        // without a pause.
        if (steadyFrom.hasPassed()) {
            failedAttempts = 0;
        }
        role.ifPresent(reported -> listener.answered(this, reported, asked));
        pollInfo();
        int replicas = role.map(RedisRole::replicas).orElse(0);
        wake(urgent ? URGENT : watchedClosely ? closePause(replicas, untilShared(OFFERED)) : untilShared(CALM));
    }

    private static Duration untilShared(Duration period) {
        return Duration.ofMillis(TimerCoalescer.millisToNext(period));
    }

    /**
     * Returns the pause between two requests to a closely watched primary. Each response takes a moment, so the
     * requests drift until they meet the other timers, and then stay with them. With a single replica they go on
     * drifting: it acknowledges a little less than once a second, and {@code ReplicaAcks} expects that within five
     * requests.
     */
    static Duration closePause(int replicas, Duration untilShared) {
        return replicas > 1 && untilShared.compareTo(IN_STEP) >= 0 ? untilShared : OFFERED;
    }

    private void pollInfo() {
        RedisConnection current = connection;
        if (current == null || !offered) {
            return;
        }
        if (infoPoller == null) {
            infoPoller = new PrimaryInfoPoller(current, change -> {
                if (offered) {
                    listener.learned(this, change);
                }
            });
        }
        infoPoller.poll();
    }

    private void lost(int attempt, Throwable why) {
        if (attempt != generation || closed) {
            return;
        }
        boolean reached = connection != null || why instanceof RedisProtocolException;
        if (lastRole instanceof RedisRole.Master) {
            // It may be restarting, so its last answer no longer tells its replicas.
            listener.answered(this, new RedisRole.Master(), lastAsked);
        }
        hangUp();
        listener.down(this, ConnectionError.why(why));
        if (reached && listener.givesUp(this, why)) {
            return;
        }
        Duration max = why instanceof RedisProtocolException
                ? MAX_WAIT_AFTER_PROTOCOL_ERROR
                : urgent ? MAX_URGENT_WAIT : MAX_WAIT;
        wake(ReconnectBackoff.after(
                failedAttempts, max, ThreadLocalRandom.current().nextDouble()));
        failedAttempts++;
    }

    /** Schedules the next request, or the next connection attempt if the server is not connected. */
    private void wake(Duration in) {
        if (timer >= 0) {
            connector.vertx().cancelTimer(timer);
        }
        timer = connector.vertx().setTimer(Math.max(1, in.toMillis()), fired -> {
            timer = -1;
            if (connection == null) {
                connect();
            } else {
                ask();
            }
        });
    }

    private void hangUp() {
        generation++;
        RedisConnection current = connection;
        connection = null;
        infoPoller = null;
        lastRole = null;
        if (current != null) {
            current.close();
        }
    }

    void close() {
        closed = true;
        if (timer >= 0) {
            connector.vertx().cancelTimer(timer);
        }
        hangUp();
    }
}
