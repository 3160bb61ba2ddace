package org.bolabaden.outrider.core.config;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;

/** Makes templates that are no copies of built-in ones. */
public final class Templates {
    private Templates() {}

    public static Template of(String input, Path output) {
        return of(input, output, List.of(), List.of());
    }

    public static Template of(String input, Path output, List<String> validate, List<String> reload) {
        return new Template(input, output, validate, reload, input);
    }
}
