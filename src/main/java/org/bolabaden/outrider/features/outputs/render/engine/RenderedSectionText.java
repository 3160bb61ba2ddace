package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.ResultNode;
import io.quarkus.qute.TemplateNode.Origin;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The rendered text of a section, which replaces Qute's nodes. It takes over the text of inner sections without copying
 * it.
 */
final class RenderedSectionText extends ResultNode {
    private static final int LARGE = 1 << 10;
    private static final int PART = 64 << 10;

    private final RenderLimitTracker limits;
    private final Origin origin;
    private final long before;
    private final List<String> parts = new ArrayList<>();
    private final StringBuilder tail = new StringBuilder();
    private long bytes;

    /**
     * Creates an empty text.
     *
     * @param before how many bytes the rendering already held when this text began
     */
    RenderedSectionText(RenderLimitTracker limits, Origin origin, long before) {
        this.limits = limits;
        this.origin = origin;
        this.before = before;
    }

    void add(ResultNode node) {
        node.process(this::append);
        // Update the rendering's size count: the text of inner template sections now counts as part of this text.
        limits.hold(origin, before + bytes);
    }

    void append(String piece) {
        bytes += utf8(piece);
        limits.hold(origin, before + bytes);
        if (piece.length() >= LARGE) {
            flush();
            parts.add(piece);
            return;
        }
        tail.append(piece);
        if (tail.length() >= PART) {
            flush();
        }
    }

    private void flush() {
        if (!tail.isEmpty()) {
            parts.add(tail.toString());
            tail.setLength(0);
        }
    }

    private static long utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public void process(Consumer<String> consumer) {
        flush();
        parts.forEach(consumer);
    }

    String text() {
        flush();
        return String.join("", parts);
    }
}
