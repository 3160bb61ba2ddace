package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A gRPC server without TLS on a node, and a stranger's calls to it, both by grpc-java. The server follows
 * {@link GrpcScript}.
 */
public final class GrpcEcho implements AutoCloseable {
    public static final int PORT = 9100;
    static final Metadata.Key<String> SEEN = key("seen-visitor");

    private final Fleet fleet;
    private final EventLoopGroup threads = new NioEventLoopGroup(1);
    private final Server server;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();

    public GrpcEcho(Fleet fleet, FleetNode node) throws IOException {
        this.fleet = fleet;
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder("test.Echo");
        for (MethodType type : MethodType.values()) {
            service.addMethod(method(type), (call, headers) -> new GrpcScript(call, headers, log::add));
        }
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(node.name()))) {
            var listener = sockets.server();
            server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", PORT))
                    .channelFactory(() -> new NioServerSocketChannel(listener))
                    .bossEventLoopGroup(threads)
                    .workerEventLoopGroup(threads)
                    .addService(service.build())
                    .build()
                    .start();
        }
    }

    static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static MethodDescriptor<String, String> method(MethodType type) {
        return MethodDescriptor.newBuilder(new Text(), new Text())
                .setType(type)
                .setFullMethodName("test.Echo/" + type)
                .build();
    }

    /** Begins a call to grpc.example.org at that node. */
    public GrpcCall call(FleetNode node, MethodType type) throws IOException {
        return call(node, type, CallOptions.DEFAULT);
    }

    public GrpcCall call(FleetNode node, MethodType type, CallOptions options) throws IOException {
        return new GrpcCall(connect(node).newCall(method(type), options));
    }

    /** The calls that the server holds, and those that it has seen cancelled. */
    public List<String> log() {
        return log;
    }

    private ManagedChannel connect(FleetNode node) throws IOException {
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS))) {
            var socket = sockets.client();
            channels.add(NettyChannelBuilder.forAddress(new InetSocketAddress(node.publicAddress(), 443))
                    .channelFactory(() -> new NioSocketChannel(socket))
                    .eventLoopGroup(threads)
                    .overrideAuthority("grpc.example.org")
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(fleet.pki().ca().toFile())
                            .build())
                    .build());
            return channels.getLast();
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        server.shutdownNow();
        threads.shutdownGracefully();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream in) {
            try {
                return new String(in.readAllBytes(), UTF_8);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
