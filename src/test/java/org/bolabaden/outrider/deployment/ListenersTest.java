package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two listen at one port, as while Traefik is replaced: which of them gets the new connections. */
@Timeout(60)
@Tag("slow")
class ListenersTest {
    private static final int CLIENTS = 20;

    @Test
    void newConnectionsGoToTheListenerThatIsPreferredAndToWhoIsLeft() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root, as bootstrap.sh does");
        ServerSocketChannel old = listener(0);
        try (ServerSocketChannel next = listener(old.socket().getLocalPort())) {
            try (old) {
                List<ServerSocketChannel> both = List.of(old, next);
                prefer(0, old);
                assertThat(whoGetsRequests(both)).containsExactly(0);
                prefer(1, old);
                assertThat(whoGetsRequests(both)).containsExactly(1);
            }
            assertThat(whoGetsRequests(List.of(next))).containsExactly(0);
        }
    }

    @Test
    void aListenerThatStartedWithoutReusePortGetsASuccessor() {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root, as bootstrap.sh does");
        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child", "bash", "-euc", """
                . helm-free-deploy/lib/listeners.sh
                await_listeners() { until [ $(ss -Hltn | wc -l) = $1 ]; do kill -0 $!; sleep 0.05; done; }
                ip link set lo up
                socat -U TCP-LISTEN:2222,fork SYSTEM:'echo old' &
                await_listeners 1
                share_listeners $!
                socat -U TCP-LISTEN:2222,fork,reuseport SYSTEM:'echo new' &
                await_listeners 2
                prefer_listener 0 $! 2222
                cat </dev/tcp/127.0.0.1/2222
                prefer_listener 1 $! 2222
                cat </dev/tcp/127.0.0.1/2222
                """), Map.of());

        assertThat(ended).isEqualTo(new Bootstrapped.Ended(0, "old\nnew\n"));
    }

    private static ServerSocketChannel listener(int port) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listener.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        listener.configureBlocking(false);
        return listener;
    }

    private static void prefer(int number, ServerSocketChannel any) {
        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of(
                        "bash",
                        "-c",
                        "set -euo pipefail; . helm-free-deploy/lib/listeners.sh; prefer_listener \"$@\"",
                        "bash",
                        Integer.toString(number),
                        Long.toString(ProcessHandle.current().pid()),
                        Integer.toString(any.socket().getLocalPort())),
                Map.of());
        assertThat(ended).isEqualTo(new Bootstrapped.Ended(0, ""));
    }

    private static Set<Integer> whoGetsRequests(List<ServerSocketChannel> listeners) throws IOException {
        Set<Integer> requested = new TreeSet<>();
        for (int i = 0; i < CLIENTS; i++) {
            try (Socket client = new Socket(
                    InetAddress.getLoopbackAddress(),
                    listeners.getFirst().socket().getLocalPort())) {
                assertThat(client.isConnected()).isTrue();
                requested.add(whoAccepts(listeners));
            }
        }
        return requested;
    }

    private static int whoAccepts(List<ServerSocketChannel> listeners) throws IOException {
        for (int number = 0; ; number = (number + 1) % listeners.size()) {
            try (SocketChannel accepted = listeners.get(number).accept()) {
                if (accepted != null) {
                    return number;
                }
            }
        }
    }
}
