package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A gRPC server without TLS on a node, and a stranger's call to it. The server answers each message at once, and ends with trailers. */
public final class GrpcEcho implements AutoCloseable {
    public static final int PORT = 9100;
    private static final Metadata.Key<String> VISITOR =
            Metadata.Key.of("x-forwarded-for", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> SEEN = Metadata.Key.of("seen-visitor", Metadata.ASCII_STRING_MARSHALLER);
    private static final MethodDescriptor<String, String> TALK = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("test.Echo/Talk")
            .build();
    private static final MethodDescriptor<String, String> IGNORE =
            TALK.toBuilder().setFullMethodName("test.Echo/Ignore").build();
    // That is more than the windows and sockets on the way hold.
    private static final int FLOOD_MEGABYTES = 32;

    private final Fleet fleet;
    private final EventLoopGroup threads = new NioEventLoopGroup(1);
    private final Server server;
    private final List<ManagedChannel> channels = new ArrayList<>();

    public GrpcEcho(Fleet fleet, FleetNode node) throws IOException {
        this.fleet = fleet;
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(node.name()))) {
            var listener = sockets.server();
            server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", PORT))
                    .channelFactory(() -> new NioServerSocketChannel(listener))
                    .bossEventLoopGroup(threads)
                    .workerEventLoopGroup(threads)
                    .addService(ServerServiceDefinition.builder("test.Echo")
                            .addMethod(TALK, GrpcEcho::serve)
                            .addMethod(IGNORE, (_, _) -> new ServerCall.Listener<>() {})
                            .build())
                    .build()
                    .start();
        }
    }

    private static ServerCall.Listener<String> serve(ServerCall<String, String> call, Metadata headers) {
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(String message) {
                call.sendMessage("echo of " + message);
            }

            @Override
            public void onHalfClose() {
                Metadata trailers = new Metadata();
                trailers.put(SEEN, String.valueOf(headers.get(VISITOR)));
                call.close(Status.OUT_OF_RANGE.withDescription("no more"), trailers);
            }
        };
    }

    /** Calls the host at that node, sends each message only after the answer to the one before, and returns all that came back. */
    public List<String> talk(FleetNode node, String host, String... messages) throws IOException, InterruptedException {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        ClientCall<String, String> call = connect(node, host).newCall(TALK, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(String message) {
                        received.add(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        received.add(
                                status.getCode() + ": " + status.getDescription() + ", visitor " + trailers.get(SEEN));
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        List<String> answers = new ArrayList<>();
        for (String message : messages) {
            call.sendMessage(message);
            answers.add(received.poll(20, TimeUnit.SECONDS));
        }
        call.halfClose();
        answers.add(received.poll(20, TimeUnit.SECONDS));
        return answers;
    }

    /** Begins a call with long messages whose echoes the client never reads, or which the server never reads. The caller cancels it. */
    public ClientCall<String, String> flood(FleetNode node, String host, boolean serverReads) throws IOException {
        ClientCall<String, String> call = connect(node, host).newCall(serverReads ? TALK : IGNORE, CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        String megabyte = "x".repeat(1_000_000);
        for (int sent = 0; sent < FLOOD_MEGABYTES; sent++) {
            call.sendMessage(megabyte);
        }
        return call;
    }

    private ManagedChannel connect(FleetNode node, String host) throws IOException {
        try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(Fleet.VISITORS))) {
            var socket = sockets.client();
            channels.add(NettyChannelBuilder.forAddress(new InetSocketAddress(node.publicAddress(), 443))
                    .channelFactory(() -> new NioSocketChannel(socket))
                    .eventLoopGroup(threads)
                    .overrideAuthority(host)
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(fleet.pki().authority().toFile())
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
