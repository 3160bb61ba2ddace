package org.bolabaden.outrider.endtoend.rig;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Opens sockets of this process in another network namespace. A socket stays in the namespace of the thread that opened
 * it, so one thread enters the namespace and does nothing else; any thread may then use the socket.
 */
public final class NamespaceSockets implements AutoCloseable {
    private static final int CLONE_NEWNET = 0x40000000;
    private static final int READ_ONLY_CLOSE_ON_EXEC = 0x80000;

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    /** In the namespace of the test itself. */
    public NamespaceSockets() {}

    public NamespaceSockets(Path namespace) throws IOException {
        inside(() -> enter(namespace));
    }

    public SocketChannel client() throws IOException {
        return inside(() -> SocketChannel.open(StandardProtocolFamily.INET));
    }

    public ServerSocketChannel server() throws IOException {
        return inside(() -> ServerSocketChannel.open(StandardProtocolFamily.INET));
    }

    DatagramChannel datagram() throws IOException {
        return inside(() -> DatagramChannel.open(StandardProtocolFamily.INET));
    }

    private <T> T inside(Callable<T> work) throws IOException {
        try {
            return thread.submit(work).get();
        } catch (ExecutionException | InterruptedException failed) {
            throw new IOException(failed);
        }
    }

    private static Path enter(Path namespace) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) function("open", ADDRESS, JAVA_INT)
                    .invoke(arena.allocateFrom(namespace.toString()), READ_ONLY_CLOSE_ON_EXEC);
            int result = (int) function("setns", JAVA_INT, JAVA_INT).invoke(file, CLONE_NEWNET);
            function("close", JAVA_INT).invoke(file);
            if (result == 0) {
                return namespace;
            }
        } catch (Throwable failed) {
            throw new IOException(failed);
        }
        throw new IOException("setns refused " + namespace);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
