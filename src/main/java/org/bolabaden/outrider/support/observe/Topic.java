package org.bolabaden.outrider.support.observe;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Hands each message to the subscribers, in their order and on the sender's thread. Thread-safe. */
public final class Topic<T> implements Trigger {
    private final List<Consumer<T>> subscribers = new CopyOnWriteArrayList<>();

    public void subscribe(Consumer<T> subscriber) {
        subscribers.add(subscriber);
    }

    @Override
    public void onChange(Runnable listener) {
        subscribe(_ -> listener.run());
    }

    public void publish(T message) {
        subscribers.forEach(subscriber -> subscriber.accept(message));
    }
}
