package org.bolabaden.outrider.support.internals;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxBuilder;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.spi.VertxThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Makes event loops of Vert.x, and binds work to them. */
public final class VertxLoops {
    private VertxLoops() {}

    /** Creates a Vert.x whose threads have other names than it would give them. */
    public static Vertx withThreadNames(VertxOptions options, UnaryOperator<String> rename) {
        return new VertxBuilder(options)
                .threadFactory(new Threads(rename))
                .init()
                .vertx();
    }

    private record Threads(UnaryOperator<String> rename) implements VertxThreadFactory {
        @Override
        public VertxThread newVertxThread(Runnable work, String name, boolean worker, long maxExecTime, TimeUnit unit) {
            return VertxThreadFactory.super.newVertxThread(work, rename.apply(name), worker, maxExecTime, unit);
        }
    }

    /** Creates a context on an event loop, whichever thread calls this. */
    public static Context newContext(Vertx vertx) {
        return ((VertxInternal) vertx).createEventLoopContext();
    }

    /** Returns a completed future whose further steps and timeouts run on that context. */
    public static Future<Void> succeededOn(Context context) {
        return ((ContextInternal) context).succeededFuture();
    }

    /** Hands the value over on that context: at once if this is its thread. */
    public static <T> void emit(Context context, T value, Handler<T> handler) {
        ((ContextInternal) context).emit(value, handler);
    }

    /** Ends the thread with which Vert.x looks for blocked threads of its own. */
    public static void stopCheckingThreads(Vertx vertx) {
        ((VertxInternal) vertx).blockedThreadChecker().close();
    }
}
