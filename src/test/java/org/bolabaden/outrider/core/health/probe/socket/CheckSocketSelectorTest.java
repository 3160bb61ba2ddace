package org.bolabaden.outrider.core.health.probe.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket.Readiness;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Linux's own calls behave as the JDK's channels do. */
@Timeout(30)
class CheckSocketSelectorTest {

    static Stream<CheckSocketSelector> both() throws IOException {
        Optional<SystemCalls> calls = SystemCalls.ofThisMachine();
        return calls.isEmpty()
                ? Stream.of(new NioSocketSelector())
                : Stream.of(new NioSocketSelector(), new EpollSocketSelector(calls.get()));
    }

    private static boolean becomes(CheckSocketSelector sockets, CheckSocket socket, Readiness readiness, long millis)
            throws IOException {
        AtomicBoolean ready = new AtomicBoolean();
        socket.await(readiness, () -> ready.set(true));
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!ready.get() && System.nanoTime() < end) {
            sockets.select(10);
        }
        return ready.get();
    }

    private static void connect(CheckSocketSelector sockets, CheckSocket socket) throws IOException {
        assertThat(socket.connect()
                        || (becomes(sockets, socket, Readiness.CONNECTED, 10_000) && socket.finishConnect()))
                .isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void linuxHasItsOwnCalls() throws IOException {
        try (CheckSocketSelector sockets = CheckSocketSelector.open()) {
            assertThat(sockets).isInstanceOf(EpollSocketSelector.class);
        }
    }

    @ParameterizedTest
    @MethodSource("both")
    void aSocketIsReadyUntilAllIsReadAndWhenThereIsRoomAgain(CheckSocketSelector sockets) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CheckSocket socket = sockets.socket((InetSocketAddress) server.getLocalSocketAddress(), false)) {
            connect(sockets, socket);
            try (Socket peer = server.accept()) {
                assertThat(socket.localAddress()).isEqualTo(peer.getRemoteSocketAddress());
                assertThat(becomes(sockets, socket, Readiness.READABLE, 50)).isFalse();
                peer.getOutputStream().write(new byte[] {1, 2});
                peer.shutdownOutput();
                for (int expected : List.of(1, 1, -1)) {
                    assertThat(becomes(sockets, socket, Readiness.READABLE, 10_000))
                            .isTrue();
                    assertThat(socket.read(ByteBuffer.allocate(1))).isEqualTo(expected);
                }

                long sent = 0;
                while (becomes(sockets, socket, Readiness.WRITABLE, 200)) {
                    sent += socket.write(ByteBuffer.allocate(100_000));
                }
                peer.getInputStream().skipNBytes(sent);
                assertThat(becomes(sockets, socket, Readiness.WRITABLE, 10_000)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("both")
    void aPortWithoutAServerRefuses(CheckSocketSelector sockets) throws IOException {
        InetSocketAddress nobody = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());
        try (CheckSocket stream = sockets.socket(nobody, false);
                CheckSocket datagrams = sockets.socket(nobody, true)) {
            assertThatThrownBy(() -> connect(sockets, stream)).isInstanceOf(ConnectException.class);
            connect(sockets, datagrams);
            datagrams.write(ByteBuffer.allocate(1));
            assertThat(becomes(sockets, datagrams, Readiness.READABLE, 10_000)).isTrue();
            assertThatThrownBy(() -> datagrams.read(ByteBuffer.allocate(1)))
                    .isInstanceOf(PortUnreachableException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("both")
    void eachWakeupEndsAWaitAndOneAfterTheEndIsHarmless(CheckSocketSelector sockets) throws IOException {
        long began = System.nanoTime();
        for (int i = 0; i < 3; i++) {
            Thread.startVirtualThread(sockets::wakeup);
            sockets.select(9_000);
        }
        sockets.close();
        sockets.wakeup();

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(9));
    }
}
