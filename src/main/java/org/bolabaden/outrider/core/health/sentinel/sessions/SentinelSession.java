package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEventParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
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
 * Listens to one Sentinel and asks for its view of each master: after subscribing, after each event, every second, and
 * more often when a primary may change soon. Subscribing comes first, so that no event is missed.
 *
 * <p>The session has two connections: one is subscribed, the other asks. A stopped Sentinel keeps both open and says
 * nothing, so a request without a response in a second closes both. The subscribed connection gets a PING every five
 * seconds.
 *
 * <p>While nothing happens, four of five rounds ask only {@code SENTINEL MASTER}, because the Sentinel also publishes
 * everything that the other requests tell.
 *
 * <p>Confined to its event loop.
 */
final class SentinelSession {
    static final Duration CALM = Duration.ofSeconds(1);
    static final Duration URGENT = Duration.ofMillis(200);
    private static final String SUBSCRIBE = "PSUBSCRIBE";
    private static final Duration THOROUGH_EVERY = Duration.ofSeconds(5);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);
    // A server that breaks the protocol is not a Sentinel and will hardly become one, so it is retried rarely.
    private static final Duration MAX_WAIT_AFTER_PROTOCOL_ERROR = Duration.ofSeconds(30);
    // Only a connection that lasts this long resets the backoff; else a Sentinel that answers and hangs up is redialled
    // without a pause.
    private static final Duration STEADY = Duration.ofSeconds(5);

    private final ConnectionTarget target;
    private final RedisConnector connector;
    private final SentinelSessions listener;
    private final Map<String, Map<SentinelId, Endpoint>> othersByMaster = new HashMap<>();

    private final SentinelReplicasQuery replicas = new SentinelReplicasQuery();
    private Set<String> masters = Set.of();
    private Set<ServiceName> urgent = Set.of();
    private int failedAttempts;
    private @Nullable RedisConnection events;
    private @Nullable RedisConnection requests;
    private @Nullable SentinelId id;
    // Numbers the present connections, so that late results of earlier connections are dropped.
    private int generation;
    private boolean useful;
    private Deadline steadyFrom = Deadline.now();
    private boolean asking;
    private boolean askAgain;
    private boolean tilt;
    private final RefusedCommands refused = new RefusedCommands();
    private long ticker;
    private Deadline nextRequest = Deadline.now();
    private Deadline nextPing = Deadline.now();
    private boolean closed;

    SentinelSession(ConnectionTarget target, RedisConnector connector, SentinelSessions listener) {
        this.target = target;
        this.connector = connector;
        this.listener = listener;
        awaitTick();
    }

    ConnectionTarget target() {
        return target;
    }

    /** Returns the Sentinel's id, or empty while it is not connected. */
    Optional<SentinelId> id() {
        return Optional.ofNullable(id);
    }

    /** Returns why the Sentinel refuses a command that Outrider needs, although it answers others. */
    Optional<String> denied() {
        return refused.first();
    }

    /**
     * Sets the masters that the Sentinel is asked about.
     *
     * @param soon the services whose primary may change soon; each new one causes a request at once, on which
     *     {@code PartitionState} relies
     */
    void about(Set<String> desired, Set<ServiceName> soon) {
        boolean more = !masters.containsAll(desired);
        boolean sooner = !urgent.containsAll(soon);
        masters = Set.copyOf(desired);
        urgent = soon;
        othersByMaster.keySet().retainAll(masters);
        if (sooner) {
            connector.vertx().cancelTimer(ticker);
            awaitTick();
        }
        if (more || sooner) {
            ask();
        }
    }

    void connect() {
        if (closed) {
            return;
        }
        int own = ++generation;
        Future<RedisConnection> first = connector.connect(target, own, CONNECT_TIMEOUT);
        Future<RedisConnection> second = connector.connect(target, own, CONNECT_TIMEOUT);
        Future.join(first, second).onComplete(done -> {
            if (closed || own != generation || done.failed()) {
                first.onSuccess(RedisConnection::close);
                second.onSuccess(RedisConnection::close);
                if (!closed && own == generation) {
                    lost(own, done.cause());
                }
                return;
            }
            connected(own, first.result(), second.result());
        });
    }

    private void connected(int own, RedisConnection subscribed, RedisConnection asked) {
        events = subscribed;
        requests = asked;
        steadyFrom = Deadline.after(STEADY);
        subscribed.listen(message -> heard(own, message), why -> lost(own, why));
        asked.listen(message -> {}, why -> lost(own, why));
        asked.ask(RESPONSE_TIMEOUT, "SENTINEL", "MYID")
                .onFailure(fault -> lost(own, fault))
                .onSuccess(response -> identified(own, subscribed, response.text()));
    }

    private void identified(int own, RedisConnection subscribed, String name) {
        if (own != generation) {
            return;
        }
        if (!SentinelId.isValid(name)) {
            lost(own, new RedisProtocolException("it is not a Sentinel"));
            return;
        }
        id = new SentinelId(name);
        nextPing = Deadline.after(THOROUGH_EVERY.minus(URGENT));
        subscribe(own, subscribed);
    }

    private void subscribe(int own, RedisConnection subscribed) {
        noted(own, SUBSCRIBE, subscribed.ask(RESPONSE_TIMEOUT, SUBSCRIBE, "*"))
                .onSuccess(response -> subscribed(own))
                .onFailure(fault -> notSubscribed(own, fault));
    }

    private void subscribed(int own) {
        if (own == generation) {
            tilt = false;
            ask();
        }
    }

    /** Handles a failed subscription. If the login lacks the permission, the Sentinel is still asked every second. */
    private void notSubscribed(int own, Throwable fault) {
        if (!(fault instanceof RedisErrorReplyException refusal)
                || !refusal.code().equals("NOPERM")) {
            lost(own, fault);
        } else if (own == generation) {
            listener.notSubscribed(this, String.valueOf(refusal.getMessage()));
            ask();
        }
    }

    /** Records whether the Sentinel refuses a command without which the session goes on. */
    private Future<Reply> noted(int own, String command, Future<Reply> response) {
        return response.andThen(done -> {
            if (own == generation && refused.note(command, done)) {
                listener.publishStatus();
            }
        });
    }

    private void heard(int own, List<String> message) {
        if (own == generation && message.size() == 4) {
            published(message.get(2), message.get(3));
        }
    }

    private void published(String channel, String payload) {
        SentinelEventParser.parse(channel, payload).ifPresent(event -> {
            if (event instanceof SentinelEvent.Tilt now) {
                tilt = now.on();
            }
            listener.heard(this, event);
        });
        ask();
    }

    /** Schedules the next tick. All sessions tick at the same instant, because waking up costs more than asking. */
    private void awaitTick() {
        ticker = connector.vertx().setTimer(TimerCoalescer.millisToNext(urgent.isEmpty() ? CALM : URGENT), fired -> {
            awaitTick();
            tick();
        });
    }

    private void tick() {
        RedisConnection subscribed = events;
        if (subscribed == null || id == null) {
            return;
        }
        boolean thorough = nextPing.hasPassed();
        if (thorough) {
            nextPing = Deadline.after(THOROUGH_EVERY.minus(URGENT));
            if (refused.isWorthRetrying(SUBSCRIBE)) {
                subscribe(generation, subscribed);
            } else {
                ping(generation, subscribed);
            }
        }
        if (nextRequest.hasPassed()) {
            ask(thorough
                    || !urgent.isEmpty()
                    || tilt
                    || refused.includes(SUBSCRIBE)
                    || !othersByMaster.keySet().containsAll(masters));
        }
    }

    /** Pings the subscribed connection. A refusal also counts as a sign of life. */
    private void ping(int own, RedisConnection subscribed) {
        subscribed.ask(RESPONSE_TIMEOUT, "PING").onFailure(fault -> {
            if (!(fault instanceof RedisErrorReplyException)) {
                lost(own, fault);
            }
        });
    }

    /** Has the Sentinel begin a failover. Fails if it is not connected or refuses. */
    Future<Void> failOver(String master) {
        RedisConnection connection = requests;
        return connection == null || id == null
                ? Future.failedFuture("sentinel " + target.address() + " is not connected")
                : connection
                        .ask(RESPONSE_TIMEOUT, "SENTINEL", "FAILOVER", master)
                        .onSuccess(_ -> ask())
                        .mapEmpty();
    }

    /** Asks about every master now, or once more when the responses to the requests under way are in. */
    void ask() {
        ask(true);
    }

    private void ask(boolean thorough) {
        RedisConnection connection = requests;
        if (connection == null || id == null) {
            return;
        }
        if (asking) {
            askAgain = true;
            return;
        }
        asking = true;
        askAgain = false;
        nextRequest = Deadline.after(URGENT);
        int own = generation;
        List<Future<?>> responses = new ArrayList<>();
        if (thorough) {
            responses.add(noted(own, "INFO", connection.ask(RESPONSE_TIMEOUT, "INFO", "sentinel"))
                    .onSuccess(info -> informed(own, info.text())));
        }
        masters.forEach(
                master -> responses.add(thorough ? ask(own, connection, master) : askBriefly(own, connection, master)));
        Future.join(responses).onComplete(done -> {
            if (own == generation) {
                asking = false;
                if (askAgain) {
                    ask();
                }
            }
        });
    }

    /**
     * Reports a start or end of TILT mode that no event announced. A lasting TILT is reported again, because each
     * report expires.
     */
    private void informed(int own, String info) {
        ReplyParser.tilt(info).filter(on -> own == generation && (on || tilt)).ifPresent(on -> {
            tilt = on;
            listener.heard(this, new SentinelEvent.Tilt(on));
        });
    }

    private Future<?> ask(int own, RedisConnection connection, String master) {
        Future<Reply> view = connection.ask(RESPONSE_TIMEOUT, "SENTINEL", "MASTER", master);
        Future<Reply> address = askAbout(own, connection, "GET-MASTER-ADDR-BY-NAME", master);
        Future<Reply> others = askAbout(own, connection, "SENTINELS", master);
        return Future.join(view, address, others).onComplete(done -> {
            if (own != generation) {
                return;
            }
            if (view.succeeded()) {
                answered(own, connection, master, view.result(), known(address), known(others));
            } else if (view.cause() instanceof RedisErrorReplyException refusal
                    && String.valueOf(refusal.getMessage()).contains("No such master")) {
                useful();
                listener.unknown(this, master);
            } else {
                lost(own, view.cause());
            }
        });
    }

    private Future<Reply> askAbout(int own, RedisConnection connection, String what, String master) {
        return noted(own, "SENTINEL " + what, connection.ask(RESPONSE_TIMEOUT, "SENTINEL", what, master));
    }

    /**
     * Asks only for the master's view. If the view shows any fault, it is dropped and all requests are sent,
     * because during a failover the view alone may name the wrong address.
     */
    private Future<?> askBriefly(int own, RedisConnection connection, String master) {
        return connection.ask(RESPONSE_TIMEOUT, "SENTINEL", "MASTER", master).andThen(view -> {
            if (own != generation) {
                return;
            }
            if (view.failed() && !(view.cause() instanceof RedisErrorReplyException)) {
                lost(own, view.cause());
                return;
            }
            Map<SentinelId, Endpoint> others = othersByMaster.get(master);
            Optional<SentinelMasterReply> calm = Optional.ofNullable(known(view))
                    .map(reply -> ReplyParser.pairs(reply.words()))
                    .filter(fields -> "master".equals(fields.get("flags")))
                    .flatMap(fields -> ReplyParser.master(fields, List.of()));
            if (calm.isPresent() && others != null) {
                listener.viewed(this, master, calm.get(), others);
            } else {
                askAgain = true;
            }
        });
    }

    /** Returns the reply, or null if the request failed, as it does for a login without the permission. */
    private static @Nullable Reply known(AsyncResult<Reply> response) {
        return response.succeeded() ? response.result() : null;
    }

    private void answered(
            int own,
            RedisConnection connection,
            String master,
            Reply view,
            @Nullable Reply address,
            @Nullable Reply others) {
        Map<String, String> fields = ReplyParser.pairs(view.words());
        Optional<SentinelMasterReply> seen = ReplyParser.master(fields, address == null ? List.of() : address.words());
        if (seen.isEmpty() && fields.getOrDefault("ip", "?").isEmpty()) {
            useful();
            listener.unresolved(this, master);
            return;
        }
        if (seen.isEmpty()) {
            lost(own, new RedisProtocolException("its answer to SENTINEL MASTER is not understood"));
            return;
        }
        useful();
        List<List<String>> lists = others == null ? List.of() : others.lists();
        List<Map<String, String>> sentinels =
                lists.stream().map(ReplyParser::pairs).toList();
        Map<SentinelId, Endpoint> named = ReplyParser.others(sentinels);
        othersByMaster.put(master, named);
        listener.viewed(this, master, seen.get(), named);
        Optional<List<Map<String, String>>> peers = others == null ? Optional.empty() : Optional.of(sentinels);
        replicas.ask(connection, master, seen.get(), ReplyParser.number(fields, "num-slaves"))
                .onSuccess(watched -> {
                    if (own == generation) {
                        listener.learned(
                                this, master, SentinelFailoverReadiness.of(seen.get(), fields, peers, watched, tilt));
                    }
                });
    }

    /** Reports the Sentinel as up once it answers a request; a login that may only subscribe is of no use. */
    private void useful() {
        if (!useful) {
            useful = true;
            id().ifPresent(known -> listener.up(this, known));
        }
    }

    /** Closes both connections and reconnects, at once if they had worked for a while. */
    private void lost(int own, Throwable why) {
        if (own != generation || closed) {
            return;
        }
        hangUp();
        boolean steady = useful && steadyFrom.hasPassed();
        failedAttempts = steady ? 0 : failedAttempts + 1;
        useful = false;
        listener.down(this, ConnectionError.why(why));
        Duration max = why instanceof RedisProtocolException ? MAX_WAIT_AFTER_PROTOCOL_ERROR : MAX_WAIT;
        Duration wait = ReconnectBackoff.after(
                failedAttempts, max, ThreadLocalRandom.current().nextDouble());
        connector.vertx().setTimer(Math.max(1, wait.toMillis()), fired -> connect());
    }

    private void hangUp() {
        generation++;
        id = null;
        othersByMaster.clear();
        refused.clear();
        asking = false;
        RedisConnection first = events;
        RedisConnection second = requests;
        events = null;
        requests = null;
        if (first != null) {
            first.close();
        }
        if (second != null) {
            second.close();
        }
    }

    void close() {
        closed = true;
        connector.vertx().cancelTimer(ticker);
        hangUp();
    }
}
