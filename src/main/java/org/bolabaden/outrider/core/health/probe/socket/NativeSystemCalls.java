package org.bolabaden.outrider.core.health.probe.socket;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.graalvm.nativeimage.UnmanagedMemory;
import org.graalvm.nativeimage.c.function.CFunction;
import org.graalvm.nativeimage.c.type.CIntPointer;
import org.graalvm.nativeimage.c.type.CTypeConversion;

/**
 * Makes system calls through functions linked into the native executable. Every native-image can do that, while not
 * every one has the Foreign Function API.
 */
final class NativeSystemCalls implements SystemCalls {

    private final CIntPointer start = UnmanagedMemory.calloc(MEMORY_BYTES);
    private final ByteBuffer memory =
            CTypeConversion.asByteBuffer(start, MEMORY_BYTES).order(ByteOrder.nativeOrder());

    // This call makes no thread transition, so a garbage collection waits for it to return.
    @CFunction(value = "syscall", transition = CFunction.Transition.NO_TRANSITION)
    private static native long quick(
            long number, long first, long second, long third, long fourth, long fifth, long sixth);

    @CFunction("syscall")
    private static native long waiting(long number, long first, long second, long third, long fourth);

    @CFunction(value = "__errno_location", transition = CFunction.Transition.NO_TRANSITION)
    private static native CIntPointer errno();

    @Override
    public int call(int number, long first, long second, long third, long fourth, long fifth) {
        long result = quick(number, first, second, third, fourth, fifth, 0);
        return result < 0 ? -errno().read() : (int) result;
    }

    @Override
    public int await(int number, long first, long second, long third, long fourth) {
        long result = waiting(number, first, second, third, fourth);
        return result < 0 ? -errno().read() : (int) result;
    }

    @Override
    public ByteBuffer memory() {
        return memory;
    }

    @Override
    public long address() {
        return start.rawValue();
    }

    @Override
    public void free() {
        UnmanagedMemory.free(start);
    }
}
