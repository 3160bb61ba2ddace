package org.bolabaden.outrider.support.observe;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tells later stages that something has changed which they can read. Thread-safe. */
public final class Signal implements Trigger {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    public void fire() {
        listeners.forEach(Runnable::run);
    }
}
