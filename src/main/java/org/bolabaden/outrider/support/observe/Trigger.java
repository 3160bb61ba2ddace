package org.bolabaden.outrider.support.observe;

/** A value, as far as a stage must hear of its changes. */
@FunctionalInterface
public interface Trigger {
    /** Runs the listener after each change, on the thread that made it. Unless the value says otherwise, it must not block. */
    void onChange(Runnable listener);
}
