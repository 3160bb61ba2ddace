package org.bolabaden.outrider.peers;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.api.Listener;
import org.bolabaden.outrider.names.HostResolver;
import org.bolabaden.outrider.redis.ConnectionTarget;
import org.bolabaden.outrider.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.redis.RedisConnection;
import org.bolabaden.outrider.redis.RedisConnector;
import org.bolabaden.outrider.redis.RedisProtocolException;
import org.bolabaden.outrider.redis.Reply;
import org.bolabaden.outrider.registry.CheckTls;
import org.bolabaden.outrider.registry.Endpoint;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.PeerStore;
import org.jspecify.annotations.Nullable;

/**
 * Through a Redis. Each node has two keys that expire: {@code node:NAME}, three intervals long, with the tag of what it says,
 * and {@code view:NAME} with what it says. A look reads the tags of all others in one MGET and then what is new; a message on
 * the channel {@code changed} names a node whose word is new already.
 */
public final class RedisPeerStore extends PeerStoreClient {
    // A word outlives its node's sign of life: who reads it has just seen that one.
    private static final int WORD_LIVES = 30;
    // What a node of thousands of backends says is a megabyte.
    private static final int AT_ONCE = 4;
    private static final int LARGEST_ANSWER = 8 * 1024 * 1024;
    private static final int NODES_PER_LOOK = 100;

    private final PeerStore.Redis how;
    private final NodeName self;
    private final Supplier<Optional<Endpoint>> address;
    private final RedisConnector connector;
    private final Map<NodeName, String> known = new HashMap<>();
    private final Set<NodeName> named = new LinkedHashSet<>();
    private List<NodeName> peers = List.of();
    private @Nullable String published;
    private @Nullable Lines lines;
    private int attempts;
    // In a cluster: the member that has our keys, until it fails.
    private Optional<Endpoint> member = Optional.empty();
    private @Nullable Long looked;

    /** The two connections, and when they were made. */
    private record Lines(Endpoint to, RedisConnection ask, RedisConnection hear, long at) {
        void close() {
            ask.close();
            hear.close();
        }
    }

    /**
     * Connects with the first look.
     *
     * @param address where it is now; empty: nobody knows
     */
    public RedisPeerStore(
            Vertx vertx,
            PeerStore.Redis how,
            Duration interval,
            NodeName self,
            Supplier<Optional<Endpoint>> address,
            Listener listener) {
        super(vertx, interval, listener);
        this.how = how;
        this.self = self;
        this.address = address;
        this.connector = new RedisConnector(
                vertx,
                vertx.createSharedWorkerExecutor("peer-store", 1),
                HostResolver.forClients(vertx),
                LARGEST_ANSWER,
                withoutLogin -> {});
        post(this::now);
    }

    @Override
    public void follow(Set<NodeName> wanted) {
        List<NodeName> all = List.copyOf(wanted);
        post(() -> {
            peers = all;
            known.keySet().retainAll(wanted);
            looked = null;
        });
    }

    @Override
    void hangUp() {
        if (lines != null) {
            lines.close();
            lines = null;
        }
        attempts++;
        published = null;
        looked = null;
    }

    private void hungUp(int attempt) {
        if (attempt == attempts) {
            // One that hangs up at once would else be asked without a pause.
            boolean steady = lines != null && System.nanoTime() - lines.at() >= interval.toNanos();
            hangUp();
            if (steady) {
                now();
            }
        }
    }

    @Override
    Future<Void> round() {
        Optional<Endpoint> to = address.get();
        if (to.isEmpty()) {
            return Future.failedFuture("no primary is offered for "
                    + how.service().map(Object::toString).orElse("any service") + " (peers.redis)");
        }
        Endpoint first = to.get();
        return round(first)
                .recover(failure -> {
                    member = RedisStoreFailures.movedTo(failure, how.prefix(), member.orElse(first));
                    return member.isPresent() ? round(first) : Future.failedFuture(failure);
                })
                .recover(failure ->
                        Future.failedFuture("Redis at " + first + ": " + RedisStoreFailures.told(failure, how)));
    }

    private Future<Void> round(Endpoint configured) {
        Endpoint to = member.orElse(configured);
        if (lines != null && !lines.to().equals(to)) {
            hangUp();
        }
        // Members that are named by their addresses show the certificate of the cluster's name.
        Future<Lines> open = lines == null
                ? connect(to, HostName.isAddress(to.host()) ? configured.host() : to.host())
                : Future.succeededFuture(lines);
        return open.compose(this::say).compose(this::look);
    }

    private Future<Lines> connect(Endpoint to, String serverName) {
        int attempt = attempts;
        ConnectionTarget there = new ConnectionTarget(
                to,
                how.login(),
                new CheckTls(
                        how.tls(),
                        how.caFile(),
                        Optional.of(serverName).filter(name -> !HostName.isAddress(name)),
                        how.credentials()),
                LoginUse.ALWAYS);
        return connector
                .dial(there, 0, deadline())
                .compose(ask -> connector
                        .dial(there, 0, deadline())
                        .compose(hear -> subscribe(hear, attempt).onFailure(refused -> hear.close()))
                        .map(hear -> new Lines(to, ask, hear, System.nanoTime()))
                        .onFailure(failed -> ask.close()))
                .compose(made -> {
                    if (attempt != attempts) {
                        made.close();
                        return Future.failedFuture("too late");
                    }
                    lines = made;
                    return Future.succeededFuture(made);
                });
    }

    private Future<RedisConnection> subscribe(RedisConnection hear, int attempt) {
        hear.listen(this::message, ended -> post(() -> hungUp(attempt)));
        return hear.ask(deadline(), "SUBSCRIBE", how.prefix() + "changed").map(hear);
    }

    private void message(List<String> words) {
        if (words.size() == 3) {
            node(words.get(2))
                    .ifPresent(node -> post(() -> {
                        if (!node.equals(self) && peers.contains(node)) {
                            named.add(node);
                            now();
                        }
                    }));
        }
    }

    /** Says that this node lives, and what it says when that is new. */
    private Future<Lines> say(Lines to) {
        OwnStoredState word = word();
        if (word == null) {
            return Future.succeededFuture(to);
        }
        String life = Long.toString(interval.multipliedBy(LIVES).toMillis());
        String longer = Long.toString(interval.multipliedBy(WORD_LIVES).toMillis());
        String view = how.prefix() + "view:" + self;
        boolean news = !word.tag().equals(published);
        Future<Reply> stored = news
                ? to.ask().ask("SET", view, word.text(), "PX", longer)
                : to.ask().ask("PEXPIRE", view, longer).onSuccess(kept -> {
                    if (kept.text().equals("0")) {
                        published = null;
                    }
                });
        return stored.compose(done -> to.ask().ask("SET", how.prefix() + "node:" + self, word.tag(), "PX", life))
                .compose(done -> news
                        ? to.ask().ask("PUBLISH", how.prefix() + "changed", self.value())
                        : Future.succeededFuture(done))
                .map(done -> {
                    published = news ? word.tag() : published;
                    return to;
                });
    }

    /** Looks at those that were named, and, when it is time, at all. */
    private Future<Void> look(Lines at) {
        // What a large fleet is asked for grows with its size; how often, falls with it.
        long now = System.nanoTime();
        long pause = interval.toNanos() * (1 + peers.size() / NODES_PER_LOOK) - interval.toNanos() / 2;
        boolean due = looked == null || now - looked >= pause;
        looked = due ? Long.valueOf(now) : looked;
        List<NodeName> asked = due ? peers : List.copyOf(named);
        named.clear();
        if (asked.isEmpty()) {
            return Future.succeededFuture();
        }
        return values(at, "node:", asked).compose(tags -> {
            Map<NodeName, StoredPeerState> words = new HashMap<>();
            Map<NodeName, String> news = new HashMap<>();
            for (int i = 0; i < asked.size(); i++) {
                String tag = tags.get(i);
                NodeName peer = asked.get(i);
                if (tag.isEmpty()) {
                    known.remove(peer);
                    words.put(peer, new StoredPeerState.Absent());
                } else if (tag.equals(known.get(peer))) {
                    words.put(peer, new StoredPeerState.Same());
                } else {
                    news.put(peer, tag);
                }
            }
            tell(words);
            return fetch(at, new ArrayList<>(news.keySet()));
        });
    }

    private Future<Void> fetch(Lines at, List<NodeName> news) {
        if (news.isEmpty()) {
            return Future.succeededFuture();
        }
        List<NodeName> now = news.subList(0, Math.min(AT_ONCE, news.size()));
        return values(at, "view:", now).compose(texts -> {
            Map<NodeName, StoredPeerState> words = new HashMap<>();
            for (int i = 0; i < now.size(); i++) {
                if (!texts.get(i).isEmpty()) {
                    NodeName peer = now.get(i);
                    OwnStoredState word = OwnStoredState.of(texts.get(i));
                    understood(peer, word.text()).ifPresent(view -> {
                        known.put(peer, word.tag());
                        words.put(peer, new StoredPeerState.News(view));
                    });
                }
            }
            tell(words);
            return fetch(at, news.subList(now.size(), news.size()));
        });
    }

    /** One each, empty where there is none. */
    private Future<List<String>> values(Lines at, String kind, List<NodeName> nodes) {
        List<String> words = new ArrayList<>(List.of("MGET"));
        nodes.forEach(node -> words.add(how.prefix() + kind + node));
        return at.ask()
                .ask(words.toArray(String[]::new))
                .compose(answer -> answer.words().size() == nodes.size()
                        ? Future.succeededFuture(answer.words())
                        : Future.failedFuture(new RedisProtocolException("its answer to MGET is not understood")));
    }
}
