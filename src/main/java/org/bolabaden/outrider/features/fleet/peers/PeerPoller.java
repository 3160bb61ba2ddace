package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.peers.PollSchedule.Outcome;
import org.bolabaden.outrider.features.fleet.peers.auth.AuthenticationInfoHeader;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Credentials;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Reply;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerAuthHandshake.Step;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerRequestNonces;
import org.bolabaden.outrider.features.fleet.peers.auth.PeerToken;
import org.bolabaden.outrider.support.internals.VertxLoops;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one peer, one after the other, and interprets its responses. The {@link PeerAuthHandshake} decides
 * how each request is authenticated, and only responses that are proven to be the peer's count. If no token is
 * configured, a report counts in full only over TLS or the loopback.
 */
final class PeerPoller implements AutoCloseable {
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int NOT_AUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final Vertx vertx;
    private final PeerClient client;
    private final PeerReportTracker tracker;
    private final PeerPollTarget target;
    private final NodeName peer;
    private final URI url;
    private final String pollUrl;
    private final NodeSettings.Peers settings;
    private final PeerToken token;
    private final BooleanSupplier waiting;
    private final PeerReportReader reports = new PeerReportReader();
    private volatile PeerAuthHandshake handshake = PeerAuthHandshake.NEW;
    // The ETag of the last response, which the peer need not send again.
    private volatile Optional<String> tag = Optional.empty();
    private volatile Optional<NodeRoutes> routes = Optional.empty();
    private volatile Optional<NodeReport> lastReport = Optional.empty();
    private volatile Outcome lastOutcome = Outcome.FAILED;
    private volatile boolean closed;

    /** When the next request is sent, and with which token if that has been read already. */
    private record Next(Duration pause, Optional<PeerToken.Loaded> token) {}

    /** Thrown for a response that does not prove knowledge of the token. */
    private static final class UnauthenticatedResponse extends Exception {
        private static final long serialVersionUID = 1;

        UnauthenticatedResponse(String why) {
            super(why, null, false, false);
        }
    }

    /**
     * Starts polling the peer.
     *
     * @param waiting whether the peer is asked to hold its response until its report changes
     */
    PeerPoller(
            Vertx vertx,
            PeerClient client,
            PeerReportTracker tracker,
            PeerPollTarget target,
            NodeSettings.Peers settings,
            PeerToken token,
            BooleanSupplier waiting) {
        this.vertx = vertx;
        this.client = client;
        this.tracker = tracker;
        this.target = target;
        this.peer = target.asked();
        this.url = target.url();
        this.pollUrl = url.toString().replaceFirst("/+$", "") + NodeReportJson.PATH;
        this.settings = settings;
        this.token = token;
        this.waiting = waiting;
        vertx.getOrCreateContext().runOnContext(begin -> poll(Optional.empty()));
    }

    @Override
    public void close() {
        closed = true;
    }

    private void poll(Optional<PeerToken.Loaded> justRead) {
        if (!closed) {
            PollSchedule schedule = new PollSchedule(interval(), waiting.getAsBoolean());
            Duration timeout = schedule.timeout(tag.isPresent());
            Map<String, String> headers = new HashMap<>();
            headers.put(PeerRequestSender.HEADER, tracker.senderHeader());
            tag.ifPresent(known -> headers.put("If-None-Match", known));
            if (target.isRelayed()) {
                headers.put(PeerReportCollector.ABOUT, target.about().value());
            } else {
                tracker.probeCounts()
                        .takeFor(peer)
                        .ifPresent(checks -> headers.put(ProbeRequestCountExchange.HEADER, checks));
            }
            if (timeout.isPositive()) {
                headers.put(PeerReportCollector.WAIT, Long.toString(timeout.toMillis()));
            }
            long began = System.nanoTime();
            Duration within = PeerReportCollector.DEADLINE.plus(timeout);
            // Vert.x times a future that has no context on a thread of Netty's, which then never sleeps for long.
            VertxLoops.succeededOn(vertx.getOrCreateContext())
                    .compose(_ -> exchange(justRead, headers, within))
                    .timeout(within.toMillis(), TimeUnit.MILLISECONDS)
                    .transform(received -> vertx.executeBlocking(
                            () -> next(pause(schedule, handleResult(received.result(), received.cause()), began))))
                    .otherwise(bug -> new Next(pause(schedule, Outcome.FAILED, began), Optional.empty()))
                    .onSuccess(this::goOn);
        }
    }

    private Future<PeerClient.Response> exchange(
            Optional<PeerToken.Loaded> justRead, Map<String, String> headers, Duration within) {
        return settings.tokenFile()
                .map(file -> justRead.map(Future::succeededFuture)
                        .orElseGet(() -> vertx.executeBlocking(() -> token.read(file), false))
                        .compose(loaded -> new Exchange(loaded, headers, within).begin()))
                .orElseGet(() -> send(headers, within));
    }

    private Duration pause(PollSchedule schedule, Outcome outcome, long began) {
        Outcome before = lastOutcome;
        lastOutcome = outcome;
        return schedule.pause(before, outcome, Duration.ofNanos(System.nanoTime() - began));
    }

    /**
     * Prepares the next request to the peer, on a worker thread. If it follows without a pause, the token file is read
     * now, which saves a second switch to a worker.
     */
    private Next next(Duration pause) {
        try {
            Optional<Path> file = pause.isZero() && !closed ? settings.tokenFile() : Optional.empty();
            return new Next(pause, file.isPresent() ? Optional.of(token.read(file.get())) : Optional.empty());
        } catch (IOException unreadable) {
            // The next request reads the token file again, and reports the failure.
            return new Next(pause, Optional.empty());
        }
    }

    private void goOn(Next next) {
        if (next.pause().isZero()) {
            poll(next.token());
        } else {
            vertx.setTimer(Math.max(1, next.pause().toMillis()), again -> poll(Optional.empty()));
        }
    }

    /**
     * Returns the polling interval in whole milliseconds, shortened so that the responses come while this process is
     * awake anyway.
     */
    private Duration interval() {
        return Duration.ofMillis(
                Math.ceilDiv(TimerCoalescer.pause(settings.interval()).toNanos(), 1_000_000));
    }

    private Future<PeerClient.Response> send(Map<String, String> headers, Duration within) {
        return client.get(pollUrl, headers, within);
    }

    /** Passes the peer's response, or its failure, to the listener. Runs on a worker thread. */
    private Outcome handleResult(PeerClient.@Nullable Response response, @Nullable Throwable failure) {
        if (closed) {
            return Outcome.FAILED;
        }
        if (response == null) {
            return fail(
                    failure == null ? "no answer" : PeerClient.why(failure),
                    failure instanceof UnauthenticatedResponse);
        }
        if (response.status() == NOT_MODIFIED && tag.isPresent() && tag.equals(response.tag())) {
            answered(Optional.empty());
            return Outcome.SAME;
        }
        if (isRemoval(response)) {
            tracker.membership().reportedRemoved(peer);
        }
        return response.status() == OK ? acceptReport(response) : fail("HTTP " + response.status() + remedy(response));
    }

    /**
     * Returns true if the peer says that this node is removed. The handshake has verified the proof of a response that
     * has one.
     */
    private boolean isRemoval(PeerClient.Response response) {
        boolean proven = settings.tokenFile().isEmpty()
                ? isProvenByConnection(response)
                : AuthenticationInfoHeader.read(response.headers().get(AuthenticationInfoHeader.HEADER))
                        .isPresent();
        return proven
                && response.status() == FORBIDDEN
                && response.tag().equals(Optional.of(PeerAdmission.REMOVED_TAG));
    }

    private boolean isOverTls() {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private boolean isProvenByConnection(PeerClient.Response response) {
        return isOverTls()
                || Optional.ofNullable(response.connection().remoteAddress())
                        .map(SocketAddress::hostAddress)
                        .flatMap(HostName::literal)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
    }

    private static String remedy(PeerClient.Response response) {
        return switch (response.status()) {
            case NOT_AUTHORIZED ->
                ": the peer requires the token in its peers.token_file, which must be the same on" + " all nodes";
            case FORBIDDEN ->
                NodeReportJson.problem(response.body().getBytes())
                        .map(detail -> ": " + detail)
                        .orElse("");
            default -> "";
        };
    }

    private Outcome acceptReport(PeerClient.Response response) {
        try {
            NodeReport sent = reports.read(response.body().getBytes());
            NodeReport received =
                    settings.tokenFile().isPresent() || isProvenByConnection(response) ? sent : sent.unproven();
            if (!received.node().couldBe(target.about())) {
                return fail(
                        "it is the sidecar of " + received.node() + ", expected that of " + peer
                                + "; correct 'node:' in watcher.yaml there, or that node's address in services.yaml or peers.list");
            }
            tag = response.tag();
            // Unchanged routes and holders keep their object, so that later comparisons succeed by identity.
            routes = received.routes().equals(routes) ? routes : received.routes();
            NodeReport read =
                    received.of(target.about()).withRoutes(routes, received.containers(), received.deadProxies());
            NodeReport report = lastReport
                    .flatMap(NodeReport::holders)
                    .filter(last -> read.holders().equals(Optional.of(last)))
                    .map(read::withHolders)
                    .orElse(read);
            Outcome outcome = lastReport.filter(report::saysTheSameAs).isPresent() ? Outcome.SAME : Outcome.NEWS;
            lastReport = Optional.of(report);
            answered(lastReport);
            return outcome;
        } catch (IllegalArgumentException foreign) {
            return fail(String.valueOf(foreign.getMessage()));
        }
    }

    private void answered(Optional<NodeReport> report) {
        if (target.isRelayed()) {
            tracker.relayed(target.about(), peer, report);
        } else {
            tracker.answered(peer, report);
        }
    }

    private Outcome fail(String why) {
        return fail(why, true);
    }

    private Outcome fail(String why, boolean answered) {
        tag = Optional.empty();
        if (target.isRelayed()) {
            tracker.unrelayed(target.about());
        } else if (answered) {
            tracker.answeredWrongly(peer, url + ": " + why);
        } else {
            tracker.failed(peer, url + ": " + why);
        }
        return Outcome.FAILED;
    }

    /** One request to the peer, and a second try if the first response showed how the request must be authenticated. */
    private final class Exchange {
        private final PeerToken.Loaded loaded;
        private final Duration within;
        private final Map<String, String> headers;
        private final PeerAuthHandshake.Call call;

        Exchange(PeerToken.Loaded loaded, Map<String, String> headers, Duration within) {
            this.within = within;
            this.loaded = loaded;
            this.headers = headers;
            this.call = new PeerAuthHandshake.Call(peer.value(), loaded.key(), token.random());
        }

        Future<PeerClient.Response> begin() {
            return attempt(handshake.first(call), false);
        }

        private Future<PeerClient.Response> attempt(Credentials credentials, boolean again) {
            Map<String, String> all = new HashMap<>(headers);
            if (again) {
                all.remove(PeerReportCollector.WAIT);
            }
            switch (credentials) {
                case Credentials.Plain nothing -> {}
                case Credentials.Proof(PeerRequestNonces nonces) ->
                    all.put("Authorization", nonces.header(loaded.key()));
            }
            return send(all, within).compose(response -> {
                Future<Step> next = response.body().length() == 0
                        ? Future.succeededFuture(step(credentials, response, again))
                        : vertx.executeBlocking(() -> step(credentials, response, again), false);
                return next.compose(step -> switch (step) {
                    case Step.Again more -> attempt(more.credentials(), true);
                    case Step.Taken _ -> Future.succeededFuture(response);
                    case Step.Refused refused -> refused(response, refused.why());
                });
            });
        }

        /**
         * Advances the handshake. Unless the response is empty this runs on a worker thread, because a peer may send a
         * large body to verify.
         */
        private Step step(Credentials credentials, PeerClient.Response response, boolean again) {
            Step step = handshake.after(credentials, reply(response), call, again, isOverTls());
            handshake = step.next();
            return step;
        }

        /**
         * Closes the connection to a server that is not believed. The real peer may listen there soon, and must get the
         * next request.
         */
        private Future<PeerClient.Response> refused(PeerClient.Response response, String why) {
            return response.connection()
                    .close()
                    .transform(closed -> Future.failedFuture(new UnauthenticatedResponse(why)));
        }

        private static Reply reply(PeerClient.Response response) {
            return new Reply(
                    response.status(),
                    PeerRequestNonces.nonceIn(
                            String.join(", ", response.headers().getAll("WWW-Authenticate"))),
                    AuthenticationInfoHeader.read(response.headers().get(AuthenticationInfoHeader.HEADER)),
                    response.tag().orElse(""),
                    ByteBuffer.wrap(response.body().getBytes()));
        }
    }
}
