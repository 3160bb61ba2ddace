package org.bolabaden.outrider.support.names;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.HttpHostConnectException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.bolabaden.outrider.support.time.Deadline;

/** Opens a blocking TCP connection by whichever address of a name answers first. HttpClient runs the race. */
public final class BlockingHappyEyeballs {
    private BlockingHappyEyeballs() {}

    /**
     * Looks the host up and connects. An interrupt of the thread that uses the socket closes it.
     *
     * @param lastGood the address to try first, if the host still has it
     * @throws java.net.UnknownHostException if the host has no address
     * @throws ConnectException if every address has failed
     * @throws java.net.SocketTimeoutException if no address has answered in time
     */
    public static Socket connect(String host, int port, Optional<InetAddress> lastGood, Deadline deadline)
            throws IOException {
        return connect(
                new HttpHost(host, port),
                HappyEyeballsConnector.order(List.of(InetAddress.getAllByName(host)), lastGood),
                deadline);
    }

    static Socket connect(HttpHost server, List<InetAddress> addresses, Deadline deadline) throws IOException {
        DnsResolver known = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) {
                return addresses.toArray(InetAddress[]::new);
            }
        };
        ManagedHttpClientConnection connection = ManagedHttpClientConnectionFactory.INSTANCE.createConnection(null);
        try {
            new DefaultHttpClientConnectionOperator(
                            _ -> SocketChannel.open().socket(),
                            null,
                            known,
                            _ -> null,
                            true,
                            TimeValue.of(HappyEyeballsConnector.HEAD_START))
                    .connect(
                            connection,
                            server,
                            null,
                            Timeout.ofMilliseconds(
                                    Math.max(1, deadline.remaining().toMillis())),
                            SocketConfig.custom().setSoTimeout(Timeout.INFINITE).build(),
                            HttpCoreContext.create());
        } catch (HttpHostConnectException refused) {
            // The library's message has a URL, which the callers do not want.
            throw new ConnectException("Connection refused");
        } catch (SocketException unreachable) {
            throw new ConnectException(unreachable.getMessage());
        } catch (SocketTimeoutException late) {
            throw new SocketTimeoutException("Connect timed out");
        }
        return connection.getSocket();
    }
}
