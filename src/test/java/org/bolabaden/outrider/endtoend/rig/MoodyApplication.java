package org.bolabaden.outrider.endtoend.rig;

import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * An application whose health path always passes. Its other pages fail as the test says, and {@code /boom} fails
 * always.
 */
public final class MoodyApplication implements WebServer.Handler {
    private final String name;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Mood mood = Mood.WELL;

    public enum Mood {
        WELL,
        /** Every page answers 500, as after the loss of a database. */
        FAILS,
        /** The front page is static, and all others answer 500. */
        FAILS_BEHIND_THE_FRONT_PAGE,
        /** No page answers. */
        HANGS,
        /** The front page is small, and all others hang, as in a tunnel with a wrong MTU. */
        HANGS_BEHIND_THE_FRONT_PAGE
    }

    /** Its responses have that name as their body. */
    public MoodyApplication(String name) {
        this.name = name;
    }

    public void becomes(Mood next) {
        mood = next;
    }

    /** How many requests it has had, of any kind. */
    public int requests() {
        return requests.get();
    }

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        requests.incrementAndGet();
        boolean front = request.path().equals("/");
        int status = request.path().equals("/healthz")
                ? 200
                : switch (request.path().equals("/boom") ? Mood.FAILS : mood) {
                    case WELL -> 200;
                    case FAILS -> 500;
                    case FAILS_BEHIND_THE_FRONT_PAGE -> front ? 200 : 500;
                    case HANGS -> afterAHang();
                    case HANGS_BEHIND_THE_FRONT_PAGE -> front ? 200 : afterAHang();
                };
        return HttpMessage.answer(status, Map.of(), name);
    }

    private int afterAHang() {
        Mood hanging = mood;
        long end = System.nanoTime() + Daemon.TIMEOUT.toNanos();
        while (mood == hanging && System.nanoTime() < end) {
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
        return 200;
    }
}
