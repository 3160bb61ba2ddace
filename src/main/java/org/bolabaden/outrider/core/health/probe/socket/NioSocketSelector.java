package org.bolabaden.outrider.core.health.probe.socket;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;

/**
 * Check sockets that use the JDK's channels. They work on every system, with more system calls than
 * {@link EpollSocketSelector}.
 */
final class NioSocketSelector implements CheckSocketSelector {

    private final Selector selector;

    NioSocketSelector() throws IOException {
        // A first socket is opened now, because on a JVM loading its classes takes descriptors too.
        SocketChannel.open().close();
        selector = Selector.open();
    }

    @Override
    public CheckSocket socket(InetSocketAddress peer, boolean datagrams) throws IOException {
        // Without an explicit family the JDK opens IPv6 sockets for IPv4 too, which cost more system calls.
        ProtocolFamily family =
                peer.getAddress() instanceof Inet6Address ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET;
        return datagrams
                ? new OfChannel<>(DatagramChannel.open(family), peer, selector)
                : new OfChannel<>(SocketChannel.open(family), peer, selector);
    }

    @Override
    public void select(long millis) throws IOException {
        if (millis == 0) {
            selector.selectNow(NioSocketSelector::ready);
        } else {
            selector.select(NioSocketSelector::ready, millis);
        }
    }

    private static void ready(SelectionKey key) {
        ((Runnable) key.attachment()).run();
    }

    @Override
    public void wakeup() {
        selector.wakeup();
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }

    private record OfChannel<C extends SelectableChannel & ByteChannel & NetworkChannel>(
            C channel, InetSocketAddress peer, Selector selector) implements CheckSocket {

        @Override
        public void set(Flag option) throws IOException {
            switch (option) {
                case RESET_ON_CLOSE -> channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                case NO_DELAY -> channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                case DELAY_ACKNOWLEDGEMENT -> {
                    if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK)) {
                        channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
                    }
                }
            }
        }

        @Override
        public boolean connect() throws IOException {
            channel.configureBlocking(false);
            if (channel instanceof SocketChannel stream) {
                return stream.connect(peer);
            }
            return ((DatagramChannel) channel).connect(peer).isConnected();
        }

        @Override
        public boolean finishConnect() throws IOException {
            return ((SocketChannel) channel).finishConnect();
        }

        @Override
        public void await(Readiness readiness, Runnable then) throws IOException {
            int operations = switch (readiness) {
                case NOTHING -> 0;
                case CONNECTED -> SelectionKey.OP_CONNECT;
                case READABLE -> SelectionKey.OP_READ;
                case WRITABLE -> SelectionKey.OP_WRITE;
            };
            channel.register(selector, operations, then);
        }

        @Override
        public InetSocketAddress localAddress() throws IOException {
            return (InetSocketAddress) channel.getLocalAddress();
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            return channel.read(into);
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            return channel.write(from);
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
