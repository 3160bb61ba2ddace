package org.bolabaden.outrider.support.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Who is at the other end of a connection on this machine. The tables are those of an x86 kernel. */
class SocketOwnersTest {
    private static final String HEAD =
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    @Test
    void whoListensAtTheVeryAddressIsToldAndNotWhoListensAtAllOthers() {
        SocketOwners owners = SocketOwners.parse(HEAD + """
                           0: 0100007F:23DC 00000000:0000 0A 00000000:00000000 00:00000000 00000000 65532        0 203 1 0 100 0 0 10 0
                           1: 00000000:23DC 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1001        0 204 1 0 100 0 0 10 0
                        """, 9180);

        assertThat(owners.listeners(at("127.0.0.1", 9180))).containsExactly(65532);
        assertThat(owners.listeners(at("10.8.0.1", 9180))).containsExactly(1001);
        assertThat(owners.listeners(at("127.0.0.1", 9181))).isEmpty();
    }

    @Test
    void anIpv4AddressWithinIpv6IsThatAddress() {
        String table = HEAD + """
                   0: 0000000000000000FFFF00000100007F:23DC 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000  1001        0 1 1 0 100 0 0 10 0
                   1: 00000000000000000000000001000000:23DD 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000  1002        0 2 1 0 100 0 0 10 0
                   2: 00000000000000000000000000000000:23DE 00000000000000000000000000000000:0000 0A 00000000:00000000 00:00000000 00000000  1003        0 3 1 0 100 0 0 10 0
                """;

        assertThat(SocketOwners.parse(table, 9180).listeners(at("127.0.0.1", 9180)))
                .containsExactly(1001);
        assertThat(SocketOwners.parse(table, 9181).listeners(at("::1", 9181))).containsExactly(1002);
        assertThat(SocketOwners.parse(table, 9182).listeners(at("127.0.0.1", 9182)))
                .containsExactly(1003);
    }

    @Test
    void whoCallsIsToldAndNotWhoIsCalledNorWhoHasGone() {
        SocketOwners owners = SocketOwners.parse(HEAD + """
                   7: 0100007F:23DC 0100007F:A0E2 01 00000000:00000000 00:00000000 00000000 65532        0 31 1 0 20 4 30 10 -1
                   8: 0100007F:A0E2 0100007F:23DC 01 00000000:00000000 00:00000000 00000000    33        0 32 1 0 20 4 30 10 -1
                   9: 0100007F:A0E4 0100007F:23DC 05 00000000:00000000 00:00000000 00000000     0        0 0 2 0 20 4 30 10 -1
                  10: 0000000000000000FFFF00000100007F:A0E6 0000000000000000FFFF00000100007F:23DC 01 00000000:00000000 00:00000000 00000000  1000        0 33 1 0 20 4 30 10 -1
                """, 9180);
        InetSocketAddress ours = at("127.0.0.1", 9180);

        assertThat(owners.caller(at("127.0.0.1", 0xA0E2), ours)).contains(33);
        assertThat(owners.caller(at("127.0.0.1", 0xA0E4), ours)).isEmpty();
        assertThat(owners.caller(at("127.0.0.1", 0xA0E6), ours)).contains(1000);
        assertThat(owners.caller(ours, at("127.0.0.1", 0xA0E2))).contains(65532);
    }

    @Test
    void linesThatNobodyKnowsAreNobodys() {
        assertThat(SocketOwners.parse(HEAD + "x\n 1: zz:0001 0:0 0A\n\n 2: 01:0001 0:0 0A a b c d\n", 1)
                        .listeners(at("127.0.0.1", 1)))
                .isEmpty();
    }

    @Test
    void theKernelTellsOfOurOwnConnections() throws IOException {
        int self = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            SocketOwners owners = SocketOwners.read(server.getLocalPort());
            InetSocketAddress his = (InetSocketAddress) client.getLocalSocketAddress();
            InetSocketAddress ours = (InetSocketAddress) server.getLocalSocketAddress();

            assertThat(owners.listeners(ours)).containsExactly(self);
            assertThat(owners.caller(his, ours)).contains(self);
            assertThat(SocketOwners.read(his, ours).isThisProcess(SocketOwners.openHere(), his, ours))
                    .isTrue();
            assertThat(owners.caller(at("127.0.0.1", 1), ours)).isEmpty();
            assertThat(owners.isThisProcess(SocketOwners.openHere(), at("127.0.0.1", 1), ours))
                    .isFalse();
        }
    }
}
