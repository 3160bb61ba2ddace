package org.bolabaden.outrider.endtoend.rig;

import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * An application with a few workers and one queue, in which {@code /health} waits too, as in gunicorn.
 * {@code /poll} waits for half a minute without a worker.
 */
public final class QueuedApplication implements WebServer.Handler {
    private final String name;
    private final Semaphore workers;
    private volatile Duration page;

    /** Its responses have that name as their body. */
    public QueuedApplication(String name, int workers, Duration page) {
        this.name = name;
        this.workers = new Semaphore(workers, true);
        this.page = page;
    }

    public void takes(Duration next) {
        page = next;
    }

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        if (request.path().equals("/poll")) {
            sleep(Duration.ofSeconds(30));
        } else {
            work(() -> request.path().equals("/health") ? Duration.ZERO : page);
        }
        return HttpMessage.answer(200, Map.of(), name);
    }

    /** Waits for a worker, and keeps it for the time that is due then. */
    public void work(Supplier<Duration> time) {
        workers.acquireUninterruptibly();
        sleep(time.get());
        workers.release();
    }

    public static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
