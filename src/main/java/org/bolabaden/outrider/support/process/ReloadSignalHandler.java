package org.bolabaden.outrider.support.process;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the signals that reload other daemons from ending this process. HUP is noted, and USR1 and USR2 do nothing.
 *
 * <p>Java's only way to a signal is {@code sun.misc.Signal}, which the native executable has too. It is called by
 * reflection, because the compiler's warning about it cannot be suppressed. The files in {@code META-INF/native-image}
 * register these calls.
 */
public final class ReloadSignalHandler {
    private final AtomicBoolean hangup = new AtomicBoolean();

    private ReloadSignalHandler() {}

    /**
     * Takes the signals over for the rest of the process's life. A HUP that is ignored already, as under nohup, stays
     * ignored.
     */
    public static ReloadSignalHandler takeOver() {
        ReloadSignalHandler signals = new ReloadSignalHandler();
        handle("HUP", () -> signals.hangup.set(true));
        // These get a handler and are not set to "ignore", which every command that Outrider starts would inherit.
        handle("USR1", () -> {});
        if (NativeImageDetector.IS_NATIVE) {
            // A JVM uses this signal itself, and survives a stray one.
            handle("USR2", () -> {});
        }
        return signals;
    }

    /** Returns true if a HUP has come since the last call. */
    public boolean takeHangup() {
        return hangup.getAndSet(false);
    }

    private static void handle(String name, Runnable action) {
        InvocationHandler calls = (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(action, arguments);
            }
            action.run();
            return null;
        };
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            Proxy.newProxyInstance(
                                    ReloadSignalHandler.class.getClassLoader(), new Class<?>[] {handler}, calls));
        } catch (ReflectiveOperationException refused) {
            // A JVM that was started with -Xrs hands out no signals. They keep their usual meaning there.
        }
    }
}
