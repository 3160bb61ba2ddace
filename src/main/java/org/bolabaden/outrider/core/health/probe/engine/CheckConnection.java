package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.FailureReasonMapper;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.probe.protocols.NextProberAction;
import org.bolabaden.outrider.core.health.probe.protocols.Prober;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * One check on its own connection, from the SYN to the result. The {@link Prober} decides what is sent and expected.
 * Confined to the loop's thread.
 */
final class CheckConnection extends CheckStepWithDeadline {
    /** The phase that the check's connection is in. */
    private sealed interface Stage {}

    private record Connecting() implements Stage {}

    private record Handshaking(TlsConnection connection, Prober prober) implements Stage {}

    private record Talking(Connection connection, Prober prober) implements Stage {}

    private record Sending(Talking talking, ByteBuffer rest) implements Stage {}

    private record Preparing(Talking talking) implements Stage {}

    /** A port check has connected, and now waits to see whether the peer hangs up. */
    private record Staying(TcpCheckWaitForClosePolicy closePolicy) implements Stage {}

    private record Ended() implements Stage {}

    private static final Stage CONNECTING = new Connecting();
    private static final Stage ENDED = new Ended();

    /**
     * A forwarder with no server behind it hangs up within this time after the connect, not counting the round trip.
     */
    private static final long HANGS_UP_WITHIN = TimeUnit.MILLISECONDS.toNanos(50);

    /** A check needs up to four round trips: one to connect, two for a TLS 1.2 handshake, and one for the request. */
    private static final int ROUND_TRIPS = 4;

    final PreparedCheck prepared;
    final Optional<InetSocketAddress> address;
    final long openedNanos;
    long connectNanos;
    long tlsNanos;
    long firstByteNanos;
    int status;
    ProbeResultDetails details = ProbeResultDetails.NOTHING;

    /** Set only for a plain port check, which at times waits to see whether the peer hangs up. */
    private final @Nullable TcpCheckWaitForClosePolicy closePolicy;

    /** Set only for a check that goes through a node's edge. */
    private final @Nullable TraefikHandshakeLatencyTracker handshakes;

    private final ProbeLoop loop;
    private CheckSocket socket;
    private Prober.@Nullable Source probers;
    private Stage stage = CONNECTING;
    private final Runnable whenReady;
    private long stepNanos;

    CheckConnection(ScheduledCheck scheduled, Optional<InetSocketAddress> address, CheckSocket socket, ProbeLoop loop) {
        super(scheduled);
        this.prepared = scheduled.prepared;
        this.probers = prepared.probers;
        this.address = address;
        this.socket = socket;
        this.loop = loop;
        this.whenReady = () -> loop.ready(this);
        this.closePolicy = prepared.asksForPortAlone() ? scheduled.closePolicyAt(address.orElseThrow()) : null;
        this.handshakes = TraefikHandshakeLatencyTracker.of(scheduled);
        this.openedNanos = loop.now();
        this.stepNanos = openedNanos;
    }

    /** Starts to connect. The check may end before this method returns. */
    void start() {
        attempt(() -> {
            if (!prepared.overDatagrams()) {
                setOptions();
            }
            // A UDP socket is connected too: it then hears only this peer, and learns when the port is closed.
            if (socket.connect() || (needsNoWaiting() && socket.finishConnect())) {
                connected();
            } else {
                await(Readiness.CONNECTED);
            }
        });
    }

    /**
     * Returns true if the check only needs the connect. To a peer on this machine the handshake is over when
     * {@code connect} returns "in progress", so the socket need not be polled at all.
     */
    private boolean needsNoWaiting() {
        return closePolicy != null && !closePolicy.isDue();
    }

    private void setOptions() throws IOException {
        boolean toStay = closePolicy != null && closePolicy.isDue();
        if (!toStay) {
            // Closing with a reset keeps checks from using up all ports in TIME_WAIT. The few checks that wait for a
            // hang-up close normally, since a server that has accepted would log the reset as an error.
            socket.set(CheckSocket.Flag.RESET_ON_CLOSE);
        }
        if (!toStay && prepared.speaksFirst()) {
            // The ACK that ends the handshake goes with our first bytes, or with the reset if there are none. This
            // saves a packet, and a server never sees the connection of a plain port check.
            socket.set(CheckSocket.Flag.DELAY_ACKNOWLEDGEMENT);
        }
        if (prepared.tls != null || prepared.proxyProtocol != 0) {
            // TLS and the PROXY header send several small packets, for which Nagle's algorithm and a delayed ACK cost
            // 40 ms.
            socket.set(CheckSocket.Flag.NO_DELAY);
        }
    }

    /** Continues the check on a new connection, as after a redirect. */
    void restart(CheckSocket other, Prober.Source next) {
        abandon();
        socket = other;
        probers = next;
        stage = CONNECTING;
        lap();
        start();
    }

    /** Continues the check when its socket is ready, or its work off the loop is done. */
    void ready() {
        attempt(this::proceed);
    }

    /** Builds the check's result; {@code failure} is null if it passed. */
    ProbeResult result(@Nullable FailureReason failure) {
        // A port check's duration ends with the connect; the wait for a hang-up says nothing of the server's speed.
        long taken = closePolicy != null && failure == null ? connectNanos : loop.now() - openedNanos;
        long total = scheduled.dnsNanos + taken;
        return new ProbeResult(
                scheduled.startedAt,
                new ProbeResult.Timings(scheduled.dnsNanos, connectNanos, tlsNanos, firstByteNanos, total),
                Optional.ofNullable(failure),
                scheduled.reported(address),
                status,
                details);
    }

    @Override
    void onTimeout(long now) {
        if (stage instanceof Staying staying) {
            staying.closePolicy.stayed();
            end(null);
            return;
        }
        if (stage instanceof Handshaking && handshakes != null) {
            // Giving up on a busy edge would waste its signature, and blame the container.
            if (now - openedNanos < prepared.maxWaitNanos && handshakes.isQueued(prepared.timeoutNanos)) {
                loop.running().prolong(this, now + prepared.timeoutNanos);
                return;
            }
            handshakes.timedOut(now);
        }
        if (prepared.overDatagrams() && firstByteNanos == 0) {
            details = ProbeResultDetails.SILENCE;
        }
        end(
                switch (stage) {
                    case Connecting connecting -> new FailureReason(Kind.CONNECT_TIMEOUT);
                    case Handshaking handshaking -> FailureReasonMapper.tls("timeout");
                    case Talking talking -> new FailureReason(Kind.RESPONSE_TIMEOUT);
                    case Sending sending -> new FailureReason(Kind.RESPONSE_TIMEOUT);
                    case Preparing preparing -> throw new IllegalStateException("a check timed out while paused");
                    case Staying staying -> throw new IllegalStateException("a check timed out after it had passed");
                    case Ended ended -> throw new IllegalStateException("a check timed out after it had finished");
                });
    }

    @Override
    void abandon() {
        stage = ENDED;
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released even if close() fails, and the check's result stands.
            assert !socket.isOpen();
        }
    }

    /** A step of the check that can fail with an I/O error. */
    private interface Step {
        void take() throws IOException;
    }

    private void attempt(Step step) {
        try {
            step.take();
        } catch (IOException e) {
            end(stage instanceof Connecting ? FailureReasonMapper.ofConnect(e) : FailureReasonMapper.ofExchange(e));
        } catch (UnsupportedAddressTypeException e) {
            // The backend has an IPv6 address, and this machine has no IPv6.
            end(new FailureReason(Kind.UNREACHABLE));
        }
    }

    private void proceed() throws IOException {
        switch (stage) {
            case Connecting connecting -> {
                if (socket.finishConnect()) {
                    connected();
                }
            }
            case Handshaking handshaking -> handshake(handshaking);
            case Talking talking -> read(talking);
            case Sending sending -> send(sending);
            case Preparing preparing -> introduce(preparing.talking);
            case Staying staying -> readAfterConnect(staying.closePolicy);
            case Ended ended -> {}
        }
    }

    private void connected() throws IOException {
        long connect = lap();
        connectNanos += connect;
        if (handshakes != null) {
            handshakes.connected(connect, prepared.tls != null);
        }
        if (prepared.isPatient()) {
            loop.running().prolong(this, at() + ROUND_TRIPS * connectNanos);
        }
        if (prepared.proxyProtocol != 0 && !prepared.overDatagrams()) {
            ProxyProtocolHeader.send(prepared.proxyProtocol, socket, address.orElseThrow());
        }
        Prober.Source source = probers;
        ExpectedTlsIdentity tls = prepared.tls;
        if (closePolicy != null) {
            stay(closePolicy);
        } else if (source == null) {
            end(null);
        } else if (tls == null) {
            introduce(new Talking(new Connection.Plain(socket), source.begin()));
        } else {
            TlsConnection connection = new TlsConnection(socket, () -> loop.tls.engine(tls, prepared.address.port()));
            handshake(new Handshaking(connection, source.begin()));
        }
    }

    private void stay(TcpCheckWaitForClosePolicy policy) throws IOException {
        if (policy.isDue()) {
            stage = new Staying(policy);
            long until = loop.now() + connectNanos + HANGS_UP_WITHIN;
            loop.running().hasten(this, policy.isProven() ? CheckSchedule.nextStep(until) : until);
            await(Readiness.READABLE);
        } else {
            policy.connected();
            end(null);
        }
    }

    private void readAfterConnect(TcpCheckWaitForClosePolicy policy) throws IOException {
        int read = socket.read(loop.scratch.clear());
        if (read > 0) {
            policy.spoke();
            end(null);
        } else if (read < 0) {
            end(new FailureReason(Kind.RESET));
        }
    }

    private void handshake(Handshaking handshaking) throws IOException {
        stage = handshaking;
        if (handshakes != null) {
            handshakes.goesOn(loop.now());
        }
        switch (handshaking.connection.handshake(loop.scratch)) {
            case READABLE -> {
                if (handshakes != null) {
                    handshakes.waits(loop.now());
                }
                await(Readiness.READABLE);
            }
            case WRITABLE -> await(Readiness.WRITABLE);
            case TASK -> {
                await(Readiness.NOTHING);
                loop.offLoop(this, handshaking.connection::task);
            }
            case NOTHING_MORE -> {
                tlsNanos += lap();
                if (handshakes != null) {
                    handshakes.answered();
                }
                details = ProbeResultDetails.certificate(handshaking.connection.certificateExpiry());
                introduce(new Talking(handshaking.connection, handshaking.prober));
            }
        }
    }

    private void introduce(Talking talking) throws IOException {
        stage = talking;
        NextProberAction action = talking.prober.connected(scheduled.startedAt, details);
        follow(talking, action);
        if (action instanceof NextProberAction.Listen && talking.connection instanceof TlsConnection) {
            // The peer's first bytes may have arrived with the end of the TLS handshake.
            read(talking);
        }
    }

    private void follow(Talking talking, NextProberAction action) throws IOException {
        status = talking.prober.status();
        switch (action) {
            case NextProberAction.Listen listen -> await(Readiness.READABLE);
            case NextProberAction.Say say -> say(talking, say);
            case NextProberAction.Prepare prepare -> {
                stage = new Preparing(talking);
                await(Readiness.NOTHING);
                loop.offLoop(this, prepare.work());
            }
            case NextProberAction.Passed passed -> end(null);
            case NextProberAction.Reconnect again -> loop.running().reconnect(this, again.next());
            case NextProberAction.Failed failed -> end(failed.reason());
        }
    }

    private void say(Talking talking, NextProberAction.Say request) throws IOException {
        // The kernel takes native memory without another copy. The rare request that does not fit uses the heap.
        boolean fits = request.length() <= loop.scratch.capacity();
        ByteBuffer bytes = fits ? loop.scratch.clear() : ByteBuffer.allocate(request.length());
        request.writeTo(bytes);
        bytes.flip();
        if (talking.connection.write(bytes)) {
            listen(talking);
            return;
        }
        ByteBuffer rest = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        stage = new Sending(talking, rest);
        await(Readiness.WRITABLE);
    }

    private void send(Sending sending) throws IOException {
        if (sending.talking.connection.write(sending.rest)) {
            listen(sending.talking);
        }
    }

    private void listen(Talking talking) throws IOException {
        stage = talking;
        lap();
        if (prepared.isPatient()) {
            loop.running().prolong(this, stepNanos + prepared.maxWaitNanos);
        }
        await(Readiness.READABLE);
    }

    private void read(Talking talking) throws IOException {
        ByteBuffer response = loop.scratch.clear();
        int read = talking.connection.read(response);
        if (read == 0) {
            return;
        }
        if (read > 0 && firstByteNanos == 0) {
            firstByteNanos = lap();
        }
        follow(talking, read < 0 ? talking.prober.endOfStream() : talking.prober.received(response.flip()));
    }

    private void await(Readiness readiness) throws IOException {
        socket.await(readiness, whenReady);
    }

    private long lap() {
        long now = loop.now();
        long lap = now - stepNanos;
        stepNanos = now;
        return lap;
    }

    private void end(@Nullable FailureReason failure) {
        if (closePolicy != null && failure != null) {
            closePolicy.failed();
        }
        if (handshakes != null && failure != null && stage instanceof Connecting) {
            handshakes.missed();
        }
        abandon();
        loop.running().ended(this, failure);
    }
}
