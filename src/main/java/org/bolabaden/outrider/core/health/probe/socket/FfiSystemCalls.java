package org.bolabaden.outrider.core.health.probe.socket;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Makes system calls through the Foreign Function API, on a JVM. */
final class FfiSystemCalls implements SystemCalls {

    private static final MethodHandle SYSCALL = link();

    // On Linux, the captured call state consists of errno alone.
    private static final ThreadLocal<MemorySegment> ERRNO =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Linker.Option.captureStateLayout()));

    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment = arena.allocate(MEMORY_BYTES, Long.BYTES);
    private final ByteBuffer memory = segment.asByteBuffer().order(ByteOrder.nativeOrder());

    @SuppressWarnings("restricted") // Used only where native access is enabled.
    private static MethodHandle link() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(
                        JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1),
                Linker.Option.captureCallState("errno"));
    }

    @Override
    public int call(int number, long first, long second, long third, long fourth, long fifth) {
        MemorySegment errno = ERRNO.get();
        try {
            long result = (long) SYSCALL.invokeExact(errno, (long) number, first, second, third, fourth, fifth, 0L);
            return result < 0 ? -errno.get(JAVA_INT, 0) : (int) result;
        } catch (Throwable bug) {
            throw new IllegalStateException("system call " + number, bug);
        }
    }

    @Override
    public int await(int number, long first, long second, long third, long fourth) {
        return call(number, first, second, third, fourth, 0);
    }

    @Override
    public ByteBuffer memory() {
        return memory;
    }

    @Override
    public long address() {
        return segment.address();
    }

    @Override
    public void free() {
        arena.close();
    }
}
