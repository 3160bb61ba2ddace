package org.bolabaden.outrider.core.config.load.services;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;

/** How an entry of {@code include:} is written: a relative path whose segments may be globs. */
public final class IncludePattern {
    public static final String ANY_DEPTH = "**";

    static final ScalarSchema<String> SCHEMA = ScalarSchema.text(
                    "an include",
                    "a relative path or glob such as services.d/*.yaml, without .. and inside the configuration directory",
                    text -> Optional.of(text).filter(IncludePattern::isValid),
                    schema -> schema.put("pattern", "^(?![/~])(?!(.*/)?\\.\\.(/|$)).{1,1024}$"))
            .hinting(ErrorHints::path);

    private IncludePattern() {}

    public static List<String> segments(String pattern) {
        return List.of(pattern.split("/")).stream()
                .filter(segment -> !segment.isEmpty() && !segment.equals("."))
                .toList();
    }

    public static boolean isGlob(String pattern) {
        return pattern.chars().anyMatch(c -> "*?[]{}\\".indexOf(c) >= 0);
    }

    /** Returns a matcher for one segment of a path. */
    public static PathMatcher matcher(String segment) {
        PathMatcher glob = FileSystems.getDefault().getPathMatcher("glob:" + segment);
        // As in a shell, a glob skips hidden names, under which editors, git and Syncthing keep unfinished files.
        boolean hiddenToo = segment.startsWith(".");
        return name -> (hiddenToo || !name.toString().startsWith("."))
                && glob.matches(name)
                && !SyncthingRsyncTempFileMatcher.isTemporary(name.toString());
    }

    private static boolean isValid(String text) {
        if (text.isBlank() || text.length() > 1024 || text.startsWith("/") || ErrorHints.isForeignPath(text)) {
            return false;
        }
        List<String> segments = segments(text);
        segments.stream().filter(IncludePattern::isGlob).forEach(IncludePattern::matcher);
        return !segments.isEmpty()
                && segments.stream().noneMatch(s -> s.equals(".."))
                && !Path.of(text).isAbsolute();
    }
}
