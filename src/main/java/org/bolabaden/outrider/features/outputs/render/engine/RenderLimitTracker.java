package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.CompletedStage;
import io.quarkus.qute.ResultNode;
import io.quarkus.qute.TemplateException;
import io.quarkus.qute.TemplateNode.Origin;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.bolabaden.outrider.support.process.ThreadCpuTime;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tracks how much of its {@link RenderLimits} one rendering has used.
 *
 * <p>Qute cannot be stopped from outside. It evaluates on the caller's thread, where its timeout does not apply. It
 * also keeps a node for every piece of text until all is evaluated, so a counting consumer comes too late. Therefore
 * the sections that can multiply work (loops, includes, evaluated texts) call this tracker at every step, and turn
 * their nodes into text at once.
 */
final class RenderLimitTracker {
    // Includes are limited in depth, because each level takes stack frames and a template must not overflow the stack.
    private static final int MAX_DEPTH = 32;

    private final RenderLimits limits;
    private long start = ThreadCpuTime.nanos();
    private Deadline nextCheck;
    private long held;
    private long made;
    private int depth;

    RenderLimitTracker(RenderLimits limits) {
        this.limits = limits;
        this.nextCheck = Deadline.after(limits.time());
    }

    /** Begins another rendering, which has the whole limits again. */
    void renew() {
        start = ThreadCpuTime.nanos();
        nextCheck = Deadline.after(limits.time());
        held = 0;
        made = 0;
    }

    /** Counts one step of the rendering, and throws if its time is used up. */
    void step(Origin at) {
        if (!nextCheck.hasPassed()) {
            return;
        }
        // Reading CPU time is costly, so read it again only when the remaining time has passed on the wall clock. The
        // thread cannot use up its CPU time sooner.
        Duration left = limits.time().minusNanos(ThreadCpuTime.nanos() - start);
        nextCheck = Deadline.after(left);
        if (!left.isPositive()) {
            throw new RenderLimitException(
                    at, "rendering takes longer than " + limits.seconds() + ", the limit; check the template's loops");
        }
    }

    /** Evaluates a section that contains another template, and returns its text. */
    ResultNode nested(Origin at, Supplier<CompletionStage<ResultNode>> section) {
        step(at);
        if (depth == MAX_DEPTH) {
            throw new RenderLimitException(
                    at,
                    "templates include each other more than " + MAX_DEPTH + " levels deep; does one include itself?");
        }
        depth++;
        try {
            RenderedSectionText text = text(at);
            text.add(now(section.get()));
            return text;
        } finally {
            depth--;
        }
    }

    /**
     * Creates the buffer for a template section's text. It counts towards the size limit on top of the text rendered so
     * far.
     */
    RenderedSectionText text(Origin at) {
        return new RenderedSectionText(this, at, held);
    }

    /**
     * Creates the buffer for the whole file's text. The size is counted from zero again, since this text takes in those
     * of the sections.
     */
    RenderedSectionText whole(Origin at) {
        return new RenderedSectionText(this, at, 0);
    }

    void hold(Origin at, long bytes) {
        if (bytes > limits.bytes()) {
            throw new RenderLimitException(
                    at, "the rendered text exceeds " + limits.size() + ", the limit; check the template's loops");
        }
        held = bytes;
    }

    /** Counts a text that an expression has made. A template may keep any number of them without rendering one. */
    void make(Origin at, long characters) {
        made += characters;
        if (made > 2L * limits.bytes()) {
            throw new RenderLimitException(
                    at,
                    "the strings that the template builds exceed twice the limit of " + limits.size()
                            + ", expected fewer or shorter ones");
        }
    }

    /** Returns a section's result or failure as a completed stage, because not all callers in Qute catch exceptions. */
    static CompletionStage<ResultNode> stage(Supplier<ResultNode> section) {
        try {
            return CompletedStage.of(section.get());
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError failed) {
            return CompletedStage.failure(failed);
        }
    }

    /**
     * Returns the result of a stage that Qute has evaluated. It must be complete, since no expression of Outrider's is
     * asynchronous. Waiting could hang, because some of Qute's sections lose exceptions.
     */
    static <T> T now(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        if (!future.isDone()) {
            throw new TemplateException("cannot be evaluated");
        }
        try {
            return future.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
