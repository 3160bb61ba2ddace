package org.bolabaden.outrider.features.outputs.render;

import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.store.OutputState;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.features.outputs.render.text.Diffs;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * A proxy's configuration file that holds the rendered text on disk, so that the proxy may load it.
 *
 * @param text the file's text
 * @param before what was recorded about the file before this rendering
 * @param after its record now, apart from the result of the reload
 * @param replaced the file's previous content; empty if there was none or nothing was written
 * @param now true if this rendering wrote the file
 */
record WrittenOutput(
        OutputText text, OutputState before, OutputState after, Optional<FileContent> replaced, boolean now) {
    Template template() {
        return text.template();
    }

    /** Returns true if Outrider reloads this output's proxy at all. */
    boolean reloadable() {
        return text.proxy() == ProxyKind.HAPROXY || !template().reload().isEmpty();
    }

    /** Returns true if the proxy must read this output anew. */
    boolean needsReload() {
        return reloadable() && (!text.liveIn(after) || followsUnprovenFile());
    }

    /**
     * Returns true if this file took the place of one whose reload was never recorded. The proxy may run that other
     * file, for example because Outrider was killed right after the reload. So a return to the last proven file needs a
     * reload too.
     */
    private boolean followsUnprovenFile() {
        return (now || before.writing().isPresent()) && before.isAheadOfProxy();
    }

    /** What changed in the file, in a few words. */
    String summary() {
        return replaced.map(old -> Diffs.summary(old.text(), text.text()))
                .orElseGet(() -> "new, " + text.text().lines().count() + " lines");
    }

    /** Returns true if more has changed than servers and their states. */
    boolean isRestructured() {
        return !before.structure().equals(Optional.of(text.structure()));
    }
}
