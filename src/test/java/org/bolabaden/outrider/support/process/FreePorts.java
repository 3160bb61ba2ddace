package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hands out ports for the programs that tests start. Each test process has its own range, below the ephemeral ports. It
 * uses the whole range before it repeats a port, so a killed program finds its port still free when it restarts.
 */
public final class FreePorts {
    private static final int MIN = 12_000;
    private static final int EACH = 400;
    private static final int SHARES = 50;
    private static final FreePorts OURS = new FreePorts();

    private final AtomicInteger given = new AtomicInteger();
    private final int first;
    // A UDP port reserves the range until the process ends. Unlike a lock file, it leaves nothing that blocks another
    // user.
    private DatagramSocket share;

    private FreePorts() {
        int number = 0;
        while (!isOurs(number)) {
            number++;
        }
        first = MIN + number * EACH;
    }

    private boolean isOurs(int number) {
        if (number == SHARES) {
            throw new IllegalStateException("all shares of ports are held by other tests");
        }
        try {
            share = new DatagramSocket(MIN - SHARES + number, InetAddress.getLoopbackAddress());
            return true;
        } catch (IOException somebodyElses) {
            return false;
        }
    }

    /** Returns a port that has no listener on 127.0.0.1. */
    public static int next() {
        for (int attempt = 0; attempt < EACH; attempt++) {
            int port = OURS.first + Math.floorMod(OURS.given.getAndIncrement(), EACH);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port is free from " + OURS.first + " on");
    }

    /**
     * Tests by connecting, not by binding: a child process started at that moment would keep the bound socket open for
     * a while.
     */
    private static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return false;
        } catch (IOException refused) {
            return true;
        }
    }
}
