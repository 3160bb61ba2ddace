package org.bolabaden.outrider.health.probe.engine;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.health.probe.FailureReasonMapper;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.health.probe.protocols.NextProberAction;
import org.bolabaden.outrider.health.probe.protocols.Prober;
import org.bolabaden.outrider.health.probe.socket.CheckSocket;
import org.bolabaden.outrider.health.probe.socket.CheckSocket.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * One check on its own connection, from the SYN to the result. The {@link Prober} decides what is sent and expected.
 * Confined to the loop's thread.
 */
final class CheckConnection extends CheckStepWithDeadline {
    /** The phase that the check's connection is in. */
    private sealed interface Stage {}

    private record Connecting() implements Stage {}

    private record Handshaking(TlsConnection wire, Prober conversation) implements Stage {}

    private record Talking(Connection wire, Prober conversation) implements Stage {}

    private record Sending(Talking talking, ByteBuffer rest) implements Stage {}

    private record Preparing(Talking talking) implements Stage {}

    /** A port check has connected, and now waits to see whether the peer hangs up. */
    private record Staying(TcpCheckWaitForClosePolicy watch) implements Stage {}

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
    private final @Nullable TcpCheckWaitForClosePolicy watch;

    /** Set only for a check that goes through a node's edge. */
    private final @Nullable TraefikHandshakeLatencyTracker edge;

    private final ProbeLoop host;
    private CheckSocket channel;
    private Prober.@Nullable Source conversations;
    private Stage stage = CONNECTING;
    private final Runnable whenReady;
    private long stepNanos;

    CheckConnection(
            ScheduledCheck scheduled, Optional<InetSocketAddress> address, CheckSocket channel, ProbeLoop host) {
        super(scheduled);
        this.prepared = scheduled.prepared;
        this.conversations = prepared.conversations;
        this.address = address;
        this.channel = channel;
        this.host = host;
        this.whenReady = () -> host.ready(this);
        this.watch = prepared.asksForPortAlone() ? scheduled.hangUpsAt(address.orElseThrow()) : null;
        this.edge = TraefikHandshakeLatencyTracker.of(scheduled);
        this.openedNanos = host.now();
        this.stepNanos = openedNanos;
    }

    /** Starts to connect. The check may end before this method returns. */
    void start() {
        attempt(() -> {
            if (!prepared.overDatagrams()) {
                setOptions();
            }
            // A UDP socket is connected too: it then hears only this peer, and learns when the port is closed.
            if (channel.connect() || (needsNoWaiting() && channel.finishConnect())) {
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
        return watch != null && !watch.isDue();
    }

    private void setOptions() throws IOException {
        boolean toStay = watch != null && watch.isDue();
        if (!toStay) {
            // Closing with a reset keeps checks from using up all ports in TIME_WAIT. The few checks that wait for a
            // hang-up close normally, since a server that has accepted would log the reset as an error.
            channel.set(CheckSocket.Flag.RESET_ON_CLOSE);
        }
        if (!toStay && prepared.speaksFirst()) {
            // The ACK that ends the handshake goes with our first bytes, or with the reset if there are none. This
            // saves a packet, and a server never sees the connection of a plain port check.
            channel.set(CheckSocket.Flag.DELAY_ACKNOWLEDGEMENT);
        }
        if (prepared.tls != null || prepared.proxyProtocol != 0) {
            // TLS and the PROXY header send several small packets, for which Nagle's algorithm and a delayed ACK cost
            // 40 ms.
            channel.set(CheckSocket.Flag.NO_DELAY);
        }
    }

    /** Continues the check on a new connection, as after a redirect. */
    void restart(CheckSocket other, Prober.Source next) {
        abandon();
        channel = other;
        conversations = next;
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
        long taken = watch != null && failure == null ? connectNanos : host.now() - openedNanos;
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
            staying.watch.stayed();
            end(null);
            return;
        }
        if (stage instanceof Handshaking && edge != null) {
            // Giving up on a busy edge would waste its signature, and blame the container.
            if (now - openedNanos < prepared.maxWaitNanos && edge.isQueued(prepared.timeoutNanos)) {
                host.running().prolong(this, now + prepared.timeoutNanos);
                return;
            }
            edge.timedOut(now);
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
            channel.close();
        } catch (IOException e) {
            // The descriptor is released even if close() fails, and the check's result stands.
            assert !channel.isOpen();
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
                if (channel.finishConnect()) {
                    connected();
                }
            }
            case Handshaking handshaking -> handshake(handshaking);
            case Talking talking -> read(talking);
            case Sending sending -> send(sending);
            case Preparing preparing -> introduce(preparing.talking);
            case Staying staying -> hear(staying.watch);
            case Ended ended -> {}
        }
    }

    private void connected() throws IOException {
        long connect = lap();
        connectNanos += connect;
        if (edge != null) {
            edge.connected(connect, prepared.tls != null);
        }
        if (prepared.isPatient()) {
            host.running().prolong(this, at() + ROUND_TRIPS * connectNanos);
        }
        if (prepared.proxyProtocol != 0 && !prepared.overDatagrams()) {
            ProxyProtocolHeader.send(prepared.proxyProtocol, channel, address.orElseThrow());
        }
        Prober.Source source = conversations;
        ExpectedTlsIdentity tls = prepared.tls;
        if (watch != null) {
            stay(watch);
        } else if (source == null) {
            end(null);
        } else if (tls == null) {
            introduce(new Talking(new Connection.Plain(channel), source.begin()));
        } else {
            TlsConnection wire = new TlsConnection(channel, () -> host.tls.engine(tls, prepared.address.port()));
            handshake(new Handshaking(wire, source.begin()));
        }
    }

    private void stay(TcpCheckWaitForClosePolicy peer) throws IOException {
        if (peer.isDue()) {
            stage = new Staying(peer);
            long until = host.now() + connectNanos + HANGS_UP_WITHIN;
            host.running().hasten(this, peer.isProven() ? CheckSchedule.nextStep(until) : until);
            await(Readiness.READABLE);
        } else {
            peer.connected();
            end(null);
        }
    }

    private void hear(TcpCheckWaitForClosePolicy peer) throws IOException {
        int read = channel.read(host.scratch.clear());
        if (read > 0) {
            peer.spoke();
            end(null);
        } else if (read < 0) {
            end(new FailureReason(Kind.RESET));
        }
    }

    private void handshake(Handshaking handshaking) throws IOException {
        stage = handshaking;
        if (edge != null) {
            edge.goesOn(host.now());
        }
        switch (handshaking.wire.handshake(host.scratch)) {
            case READABLE -> {
                if (edge != null) {
                    edge.waits(host.now());
                }
                await(Readiness.READABLE);
            }
            case WRITABLE -> await(Readiness.WRITABLE);
            case TASK -> {
                await(Readiness.NOTHING);
                host.offLoop(this, handshaking.wire::task);
            }
            case NOTHING_MORE -> {
                tlsNanos += lap();
                if (edge != null) {
                    edge.answered();
                }
                details = ProbeResultDetails.certificate(handshaking.wire.certificateExpiry());
                introduce(new Talking(handshaking.wire, handshaking.conversation));
            }
        }
    }

    private void introduce(Talking talking) throws IOException {
        stage = talking;
        NextProberAction turn = talking.conversation.connected(scheduled.startedAt, details);
        follow(talking, turn);
        if (turn instanceof NextProberAction.Listen && talking.wire instanceof TlsConnection) {
            // The peer's first bytes may have arrived with the end of the TLS handshake.
            read(talking);
        }
    }

    private void follow(Talking talking, NextProberAction turn) throws IOException {
        status = talking.conversation.status();
        switch (turn) {
            case NextProberAction.Listen listen -> await(Readiness.READABLE);
            case NextProberAction.Say say -> say(talking, say);
            case NextProberAction.Prepare prepare -> {
                stage = new Preparing(talking);
                await(Readiness.NOTHING);
                host.offLoop(this, prepare.work());
            }
            case NextProberAction.Passed passed -> end(null);
            case NextProberAction.Reconnect again -> host.running().reconnect(this, again.next());
            case NextProberAction.Failed failed -> end(failed.reason());
        }
    }

    private void say(Talking talking, NextProberAction.Say request) throws IOException {
        // The kernel takes native memory without another copy. The rare request that does not fit uses the heap.
        boolean fits = request.length() <= host.scratch.capacity();
        ByteBuffer bytes = fits ? host.scratch.clear() : ByteBuffer.allocate(request.length());
        request.writeTo(bytes);
        bytes.flip();
        if (talking.wire.write(bytes)) {
            listen(talking);
            return;
        }
        ByteBuffer rest = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        stage = new Sending(talking, rest);
        await(Readiness.WRITABLE);
    }

    private void send(Sending sending) throws IOException {
        if (sending.talking.wire.write(sending.rest)) {
            listen(sending.talking);
        }
    }

    private void listen(Talking talking) throws IOException {
        stage = talking;
        lap();
        if (prepared.isPatient()) {
            host.running().prolong(this, stepNanos + prepared.maxWaitNanos);
        }
        await(Readiness.READABLE);
    }

    private void read(Talking talking) throws IOException {
        ByteBuffer response = host.scratch.clear();
        int read = talking.wire.read(response);
        if (read == 0) {
            return;
        }
        if (read > 0 && firstByteNanos == 0) {
            firstByteNanos = lap();
        }
        follow(talking, read < 0 ? talking.conversation.endOfStream() : talking.conversation.received(response.flip()));
    }

    private void await(Readiness readiness) throws IOException {
        channel.await(readiness, whenReady);
    }

    private long lap() {
        long now = host.now();
        long lap = now - stepNanos;
        stepNanos = now;
        return lap;
    }

    private void end(@Nullable FailureReason failure) {
        if (watch != null && failure != null) {
            watch.failed();
        }
        if (edge != null && failure != null && stage instanceof Connecting) {
            edge.missed();
        }
        abandon();
        host.running().ended(this, failure);
    }
}
