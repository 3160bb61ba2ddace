package org.bolabaden.outrider.support.process;

import java.util.ArrayList;
import java.util.List;

/** The programs and connections that a test has opened. They are closed in reverse order. */
public final class Opened implements AutoCloseable {
    private final List<AutoCloseable> all = new ArrayList<>();

    public <T extends AutoCloseable> T add(T one) {
        all.add(one);
        return one;
    }

    @Override
    public void close() {
        for (AutoCloseable one : all.reversed()) {
            try {
                one.close();
            } catch (Exception failed) {
                throw new AssertionError(failed);
            }
        }
    }
}
