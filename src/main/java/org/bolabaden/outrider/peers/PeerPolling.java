package org.bolabaden.outrider.peers;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.discovery.NodeOffers;
import org.bolabaden.outrider.peers.QuestionPace.Outcome;
import org.bolabaden.outrider.peers.proof.AnswerProof;
import org.bolabaden.outrider.peers.proof.Handshake;
import org.bolabaden.outrider.peers.proof.Handshake.Ask;
import org.bolabaden.outrider.peers.proof.Handshake.Reply;
import org.bolabaden.outrider.peers.proof.Handshake.Step;
import org.bolabaden.outrider.peers.proof.PeerToken;
import org.bolabaden.outrider.peers.proof.Question;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.jspecify.annotations.Nullable;

/**
 * The questions to one peer, one after the other, and what its answers mean. Each is sent with what its {@link Handshake}
 * says, and only answers that are the peer's own count; where no token is configured, all are.
 */
final class PeerPolling implements AutoCloseable {
    private static final String PATH = "/api/v1/local";
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int NOT_AUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final Vertx vertx;
    private final PeerClient client;
    private final PeerStage listener;
    private final PeerLine line;
    private final NodeName peer;
    private final URI url;
    private final String asked;
    private final NodeSettings.Peers how;
    private final PeerToken token;
    private final BooleanSupplier waiting;
    private volatile Handshake handshake = Handshake.NEW;
    // Who listens there now need not be who did when the last connection ended, nor who wanted the token before.
    private volatile Optional<Long> anew = Optional.empty();
    // Of the last answer, which need not be sent again.
    private volatile Optional<String> tag = Optional.empty();
    private volatile Optional<NodeOffers> offers = Optional.empty();
    private volatile Set<String> vouched = Set.of();
    private volatile boolean closed;

    /**
     * An answer of the peer.
     *
     * @param byToken whether it was sent the token itself
     */
    private record Heard(PeerClient.Answer answer, boolean byToken) {}

    /** An answer has come that does not prove the token. */
    private static final class NotBelieved extends Exception {
        private static final long serialVersionUID = 1;

        NotBelieved(String why) {
            super(why, null, false, false);
        }
    }

    /**
     * Begins to ask.
     *
     * @param waiting whether the peer is asked to wait for news
     */
    PeerPolling(
            Vertx vertx,
            PeerClient client,
            PeerStage listener,
            PeerLine line,
            NodeSettings.Peers how,
            PeerToken token,
            BooleanSupplier waiting) {
        this.vertx = vertx;
        this.client = client;
        this.listener = listener;
        this.line = line;
        this.peer = line.asked();
        this.url = line.url();
        this.asked = url.toString().replaceFirst("/+$", "") + PATH;
        this.how = how;
        this.token = token;
        this.waiting = waiting;
        vertx.getOrCreateContext().runOnContext(begin -> ask());
    }

    @Override
    public void close() {
        closed = true;
    }

    private void ask() {
        if (!closed) {
            QuestionPace pace = new QuestionPace(interval(), waiting.getAsBoolean());
            Duration patience = pace.patience(tag.isPresent());
            Map<String, String> headers = new HashMap<>();
            tag.ifPresent(known -> headers.put("If-None-Match", known));
            if (line.isRelayed()) {
                headers.put(PeerExchange.ABOUT, line.about().value());
            }
            if (patience.isPositive()) {
                headers.put(PeerExchange.WAIT, Long.toString(patience.toMillis()));
            }
            long began = System.nanoTime();
            how.tokenFile()
                    .map(file -> vertx.executeBlocking(() -> token.read(file), false)
                            .compose(known -> new Talk(known, headers).begin()))
                    .orElseGet(() -> send(headers).map(answer -> new Heard(answer, false)))
                    .timeout(PeerExchange.DEADLINE.plus(patience).toMillis(), TimeUnit.MILLISECONDS)
                    .transform(heard -> vertx.executeBlocking(() -> told(heard.result(), heard.cause())))
                    .onComplete(told -> {
                        Outcome outcome = told.succeeded() ? told.result() : Outcome.FAILED;
                        Duration pause = pace.pause(outcome, Duration.ofNanos(System.nanoTime() - began));
                        vertx.setTimer(Math.max(1, pause.toMillis()), again -> ask());
                    });
        }
    }

    /** Not all at the same instant. */
    private Duration interval() {
        long millis = how.interval().toMillis();
        return Duration.ofMillis(millis - ThreadLocalRandom.current().nextLong(millis / 10 + 1));
    }

    private Future<PeerClient.Answer> send(Map<String, String> headers) {
        return client.get(asked, headers, this::beginAnew);
    }

    private void beginAnew() {
        anew = Optional.of(token.callers().now());
    }

    /** On a worker. */
    private Outcome told(@Nullable Heard heard, @Nullable Throwable silence) {
        if (closed) {
            return Outcome.FAILED;
        }
        if (heard == null) {
            return fail(
                    silence == null ? "no answer" : String.valueOf(silence.getMessage()),
                    silence instanceof NotBelieved);
        }
        PeerClient.Answer answer = heard.answer();
        if (answer.status() == NOT_MODIFIED && tag.isPresent() && tag.equals(answer.tag())) {
            answered(Optional.empty(), heard.byToken());
            return Outcome.SAME;
        }
        return answer.status() == OK
                ? understand(answer, heard.byToken())
                : fail("HTTP " + answer.status() + remedy(answer));
    }

    private static String remedy(PeerClient.Answer answer) {
        return switch (answer.status()) {
            case NOT_AUTHORIZED -> ": it wants the token of its peers.token_file, which must be the same on all nodes";
            case FORBIDDEN ->
                NodeReportJson.problem(answer.body().getBytes())
                        .map(words -> ": " + words)
                        .orElse("");
            default -> "";
        };
    }

    private Outcome understand(PeerClient.Answer answer, boolean byToken) {
        try {
            NodeReport view = NodeReportJson.read(answer.body().getBytes());
            if (!view.node().couldBe(line.about())) {
                return fail(
                        "it is the sidecar of " + view.node() + ", expected that of " + peer + ": look at peers.list");
            }
            tag = answer.tag();
            Outcome outcome =
                    view.offers().equals(offers) && view.vouched().equals(vouched) ? Outcome.SAME : Outcome.NEWS;
            // Equal offers stay the same object, which is compared at no cost.
            offers = view.offers().equals(offers) ? offers : view.offers();
            vouched = view.vouched();
            answered(
                    Optional.of(view.of(line.about()).offering(offers, view.containers(), view.deadProxies())),
                    byToken);
            return outcome;
        } catch (IllegalArgumentException foreign) {
            return fail(String.valueOf(foreign.getMessage()));
        }
    }

    private void answered(Optional<NodeReport> news, boolean byToken) {
        if (line.isRelayed()) {
            listener.relayed(line.about(), peer, news);
        } else {
            listener.answered(peer, news, byToken);
        }
    }

    private Outcome fail(String why) {
        return fail(why, true);
    }

    private Outcome fail(String why, boolean answered) {
        tag = Optional.empty();
        if (line.isRelayed()) {
            listener.unrelayed(line.about());
        } else if (answered) {
            listener.mistaken(peer, url + ": " + why);
        } else {
            listener.failed(peer, url + ": " + why);
        }
        return Outcome.FAILED;
    }

    /** One question and, when the first try showed how it has to be put, a second try. */
    private final class Talk {
        private final PeerToken.Known known;
        private final Map<String, String> headers;
        private final Handshake.Call call;

        Talk(PeerToken.Known known, Map<String, String> headers) {
            this.known = known;
            this.headers = headers;
            this.call = new Handshake.Call(peer.value(), known.key(), token.random());
        }

        Future<Heard> begin() {
            return isTrusted().compose(trusted -> ask(handshake.first(call, trusted), false));
        }

        private Future<Heard> ask(Ask ask, boolean again) {
            Map<String, String> all = new HashMap<>(headers);
            if (again) {
                all.remove(PeerExchange.WAIT);
            }
            switch (ask) {
                case Ask.Plain nothing -> {}
                case Ask.Proof(Question question) -> all.put("Authorization", question.header(known.key()));
                case Ask.Token itself -> all.put("Authorization", "Bearer " + known.text());
            }
            return send(all)
                    .compose(answer -> isTrusted()
                            .compose(trusted -> answer.body().length() == 0
                                    ? Future.succeededFuture(step(ask, answer, again, trusted))
                                    : vertx.executeBlocking(() -> step(ask, answer, again, trusted), false))
                            .compose(step -> switch (step) {
                                case Step.Again more -> ask(more.ask(), true);
                                case Step.Taken taken -> taken(answer, taken.byToken());
                                case Step.Refused refused -> refused(answer, refused.why());
                            }));
        }

        /** On a worker unless the answer is empty: a peer may send a lot to be looked through. */
        private Step step(Ask ask, PeerClient.Answer answer, boolean again, boolean trusted) {
            Step step = handshake.after(ask, reply(answer), call, again, trusted);
            handshake = step.next();
            return step;
        }

        private Future<Heard> taken(PeerClient.Answer answer, boolean byToken) {
            if (!byToken) {
                beginAnew();
            }
            return Future.succeededFuture(new Heard(answer, byToken));
        }

        /** Who is not believed keeps no connection: the peer itself may listen there soon, and is to be sent the next question. */
        private Future<Heard> refused(PeerClient.Answer answer, String why) {
            return answer.connection().close().transform(closed -> Future.failedFuture(new NotBelieved(why)));
        }

        /** Whether the token itself may be sent there now. */
        private Future<Boolean> isTrusted() {
            if ("https".equalsIgnoreCase(url.getScheme())) {
                return Future.succeededFuture(true);
            }
            return client.addresses(url).map(addresses -> token.callers().know(addresses, known.key(), anew));
        }

        private static Reply reply(PeerClient.Answer answer) {
            return new Reply(
                    answer.status(),
                    Question.nonceIn(String.join(", ", answer.headers().getAll("WWW-Authenticate"))),
                    AnswerProof.read(answer.headers().get(AnswerProof.HEADER)),
                    answer.tag().orElse(""),
                    ByteBuffer.wrap(answer.body().getBytes()));
        }
    }
}
