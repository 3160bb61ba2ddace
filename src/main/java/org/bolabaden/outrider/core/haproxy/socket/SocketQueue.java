package org.bolabaden.outrider.core.haproxy.socket;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides when a line may go to one socket of HAProxy. Long tables go one at a time. While a response is late, no line
 * goes at all, so a stalled HAProxy collects no connections. The exception is one short request, the probe: HAProxy may
 * never answer a line that met a reload, and a response to the probe shows that it works again. Safe for use by several
 * threads.
 */
final class SocketQueue {
    // Several parts of the process have their own client of one socket.
    private static final Map<List<Object>, SocketQueue> ALL = new ConcurrentHashMap<>();
    // A probe can be lost too.
    private static final Duration BETWEEN_PROBES = Duration.ofSeconds(10);
    // An overtaken response that pauses this long is no longer under way.
    private static final Duration PAUSE = Duration.ofMillis(100);
    // The master takes ten connections, and 3.0 keeps each one open that asks for a worker that has ended.
    private static final int MAX_LOST = 2;

    private final Lock longTable = new ReentrantLock(true);
    private final List<LateResponse> late = new ArrayList<>();
    private final List<LateResponse> probes = new ArrayList<>();
    private boolean probing;

    enum Turn {
        GO,
        KNOCK,
        WAIT
    }

    static SocketQueue of(SocketKind kind, SocketAddress target) {
        return ALL.computeIfAbsent(List.of(kind, target), _ -> new SocketQueue());
    }

    /** Returns the lock that a thread holds while it asks for a long table. */
    Lock longTable() {
        return longTable;
    }

    /** Tells a caller what to do. One that is told to probe calls {@link #probed} afterwards. */
    synchronized Turn turn(boolean isLong) {
        if (late.isEmpty() && probes.isEmpty()) {
            return Turn.GO;
        }
        if (probes.removeIf(LateResponse::hasEnded)) {
            late.forEach(LateResponse::overtake);
        }
        late.removeIf(LateResponse::hasEnded);
        if (late.stream().allMatch(LateResponse::isOvertaken)) {
            List<LateResponse> lost = late.stream()
                    .filter(response -> response.isSilentFor(PAUSE))
                    .toList();
            lost.subList(0, Math.max(0, lost.size() - MAX_LOST)).forEach(LateResponse::giveUp);
            probes.forEach(LateResponse::overtake);
            return isLong && lost.size() < late.size() ? Turn.WAIT : Turn.GO;
        }
        if (probing || !probes.stream().allMatch(probe -> probe.isSilentFor(BETWEEN_PROBES))) {
            return Turn.WAIT;
        }
        // The response to a probe is one piece, so a hang-up on it does no harm.
        probes.forEach(LateResponse::giveUp);
        probes.clear();
        probing = true;
        return Turn.KNOCK;
    }

    synchronized void probed(boolean answered) {
        probing = false;
        if (answered) {
            late.forEach(LateResponse::overtake);
        }
    }

    synchronized void add(LateResponse response) {
        late.add(response);
    }

    synchronized void addProbe(LateResponse response) {
        probes.add(response);
    }
}
