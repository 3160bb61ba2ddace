package org.bolabaden.outrider.core.operate;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** The files that a feature renders for the proxies. */
public interface ProxyFiles {
    /**
     * Brings the files up to date with the latest plan, and blocks for at most that time.
     *
     * @param overwrite true to replace files that a user has edited
     * @return true if a file is held back because of such an edit
     */
    boolean render(boolean overwrite, Duration within);

    /** Asks for the files to be rendered, after a change that no plan shows. Never blocks. */
    void renderSoon();

    /** Returns true if a proxy learns of drains from one of the files. */
    boolean carryDrains();

    /** Returns the user's own templates, and what they include. */
    Stream<Path> templates();
}
