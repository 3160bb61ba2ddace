package org.bolabaden.outrider.core.report.api.access;

import jakarta.ws.rs.ClientErrorException;
import java.time.Duration;

/** Refuses a wrong token from an address that has already presented too many. */
public final class TooManyWrongTokensException extends ClientErrorException {
    static final int STATUS = 429;
    static final Duration PAUSE = Duration.ofSeconds(1);
    private static final long serialVersionUID = 1L;

    private final boolean atOnce;

    /**
     * Creates the refusal.
     *
     * @param atOnce whether to answer without a pause, because other requests would have to wait for it too
     */
    public TooManyWrongTokensException(String address, boolean atOnce) {
        super(words(address), STATUS);
        this.atOnce = atOnce;
    }

    /** Returns how long the refusal is delayed. */
    public Duration pause() {
        return atOnce ? Duration.ZERO : PAUSE;
    }

    static String words(String address) {
        return "too many wrong tokens from " + address + "; this one is wrong too";
    }
}
