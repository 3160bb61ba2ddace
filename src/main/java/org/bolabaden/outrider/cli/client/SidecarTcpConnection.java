package org.bolabaden.outrider.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.tls.PemFiles;

/** Connects to the sidecar over {@code api.listen}, with TLS if the sidecar uses it. */
final class SidecarTcpConnection {
    // A watcher.yaml may be another node's, as on a laptop or in a backup. Only this variable sends a command to
    // another machine.
    private static final String ELSEWHERE = "OUTRIDER_API_LISTEN";

    private SidecarTcpConnection() {}

    /**
     * Connects to the sidecar.
     *
     * @param timeoutMillis how long to wait for each piece of the response; 0 means no limit
     */
    static Socket open(NodeSettings settings, int connectMillis, int timeoutMillis) throws IOException {
        Endpoint listen = settings.api().listen();
        InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
        if (!address.isUnresolved() && !isOfThisMachine(address.getAddress()) && System.getenv(ELSEWHERE) == null) {
            throw new ConnectException(
                    "this machine does not have that address; to ask another machine, set " + ELSEWHERE + "=" + listen);
        }
        Socket socket = new Socket();
        try {
            socket.connect(address, connectMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.setTcpNoDelay(true);
            return settings.api().tls().isPresent()
                    ? secured(settings, settings.api().tls().get(), socket)
                    : socket;
        } catch (IOException | RuntimeException refused) {
            socket.close();
            throw refused;
        }
    }

    private static boolean isOfThisMachine(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || LocalInterfaceAddresses.read().has(address.getHostAddress().replaceFirst("%.*", ""));
    }

    // The host name in the certificate is not verified. Either the exact certificate is compared, or it is signed by
    // the fleet's CA, and the address is this node's own.
    private static Socket secured(NodeSettings settings, NodeSettings.ApiTls tls, Socket plain) throws IOException {
        SSLSocketFactory factory;
        try {
            factory = SidecarTls.sockets(settings, tls);
        } catch (PemFiles.UnreadableException unusable) {
            throw new UnusableTlsException(unusable);
        }
        SSLSocket socket = (SSLSocket) factory.createSocket(
                plain, settings.api().listen().host(), settings.api().listen().port(), true);
        socket.startHandshake();
        return socket;
    }

    /** The connection failed because of a TLS file on this node, not because of the sidecar. */
    static final class UnusableTlsException extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableTlsException(PemFiles.UnreadableException cause) {
            super("api.tls: " + cause.getMessage(), cause);
        }
    }
}
