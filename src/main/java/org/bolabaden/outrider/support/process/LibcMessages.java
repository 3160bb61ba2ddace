package org.bolabaden.outrider.support.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import org.graalvm.nativeimage.c.function.CFunction;
import org.graalvm.nativeimage.c.type.CTypeConversion;

/**
 * Keeps the C library's messages in English. The JDK tells "no such name" from a silent name server, or a full disk
 * from another error, only by those messages, and the library translates them for the host's locale.
 */
public final class LibcMessages {
    // This is the number in glibc and in musl.
    private static final int LC_MESSAGES = 5;
    private static final String UNTRANSLATED = "C";

    private LibcMessages() {}

    /** Turns the translation off for this process. The program must do this before it starts threads. */
    public static void keepEnglish() {
        if (NativeImageDetector.IS_NATIVE) {
            Linked.set();
        } else if ("Linux".equals(System.getProperty("os.name"))
                && LibcMessages.class.getModule().isNativeAccessEnabled()) {
            Foreign.set();
        }
    }

    /** The call in the native executable. */
    private static final class Linked {
        static void set() {
            try (CTypeConversion.CCharPointerHolder name = CTypeConversion.toCString(UNTRANSLATED)) {
                setlocale(LC_MESSAGES, name.get().rawValue());
            }
        }

        @CFunction
        private static native long setlocale(int category, long name);
    }

    /** The call on a JVM. */
    private static final class Foreign {
        @SuppressWarnings("restricted") // Used only where native access is enabled.
        static void set() {
            Linker linker = Linker.nativeLinker();
            try (Arena arena = Arena.ofConfined()) {
                var _ = (MemorySegment) linker.downcallHandle(
                                linker.defaultLookup().findOrThrow("setlocale"),
                                FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS))
                        .invokeExact(LC_MESSAGES, arena.allocateFrom(UNTRANSLATED));
            } catch (Throwable bug) {
                throw new IllegalStateException("setlocale", bug);
            }
        }
    }
}
