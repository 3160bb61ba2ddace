package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.bolabaden.outrider.core.health.probe.FailureReason;

/** What comes next in a {@link Prober}. */
public sealed interface NextProberAction {
    /** Nothing is decided: wait for what the peer says. */
    NextProberAction LISTEN = new Listen();

    /** The check has passed. */
    NextProberAction PASSED = new Passed();

    /** The step of waiting for more bytes from the peer. */
    record Listen() implements NextProberAction {}

    /** The step that ends the check as passed. */
    record Passed() implements NextProberAction {}

    /**
     * The step of sending bytes and then listening. It is immutable, so one instance serves all checks of a backend.
     */
    final class Say implements NextProberAction {
        private final byte[] bytes;

        /**
         * Creates the step that sends these bytes.
         *
         * @param bytes at least one byte; the array must not be changed afterwards
         */
        Say(byte[] bytes) {
            this.bytes = bytes;
        }

        public int length() {
            return bytes.length;
        }

        public void writeTo(ByteBuffer buffer) {
            buffer.put(bytes);
        }

        boolean same(Say other) {
            return Arrays.equals(bytes, other.bytes);
        }
    }

    /**
     * The step of doing slow work first, such as reading a file. The deadline is paused meanwhile, and
     * {@link Prober#connected} is called again afterwards.
     *
     * @param work runs off the loop; must not throw
     */
    record Prepare(Runnable work) implements NextProberAction {}

    /** The step of closing the connection and continuing with another request on a new one. The deadline stays. */
    record Reconnect(Prober.Source next) implements NextProberAction {}

    /** The check has failed. */
    record Failed(FailureReason reason) implements NextProberAction {
        Failed(FailureReason.Kind kind) {
            this(new FailureReason(kind));
        }

        Failed(FailureReason.Kind kind, String detail) {
            this(new FailureReason(kind, detail));
        }
    }
}
