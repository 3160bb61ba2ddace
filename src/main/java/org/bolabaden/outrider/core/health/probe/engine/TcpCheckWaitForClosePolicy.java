package org.bolabaden.outrider.core.health.probe.engine;

/**
 * Decides whether a plain port check also waits to see if the peer hangs up. Docker's forwarder and other proxies
 * accept every connection, and close it at once if no server is behind them, so an open port proves nothing there.
 * Pure.
 *
 * <p>Most checks do not wait: their connection ends before the server has accepted it, which costs the server nothing
 * and is not logged. A check waits while the backend has yet to prove itself (at the start and after each failure), and
 * so does every fifth check. A server that speaks first is spared once it was heard: MySQL counts each connection that
 * ends before its login, and blocks a host after a hundred in a row.
 */
final class TcpCheckWaitForClosePolicy {
    private static final int EVERY = 5;
    private static final int PROOFS = 2;

    private int proofs;
    private int quick;
    private boolean speaksFirst;

    /** Returns true if the next port check must wait to see whether the peer hangs up. */
    boolean isDue() {
        return !isProven() || (!speaksFirst && quick >= EVERY - 1);
    }

    /** Returns true if the peer has kept its last connections open, so that no result waits for the next one. */
    boolean isProven() {
        return proofs >= PROOFS;
    }

    /** Records that a port check passed without waiting for a hang-up. */
    void connected() {
        quick++;
    }

    /** Records that the peer kept the connection open and waited for us to speak. */
    void stayed() {
        proofs++;
        quick = 0;
    }

    /** Records that the peer sent a greeting by itself. */
    void spoke() {
        speaksFirst = true;
        proofs = PROOFS;
    }

    /** Records a failed check, after which the backend must prove itself again. */
    void failed() {
        proofs = 0;
    }
}
