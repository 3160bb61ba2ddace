package org.bolabaden.outrider.cli.importing;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.fuzz.LinesGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** The files that {@code outrider import} is given. */
public final class HostileImports {
    private HostileImports() {}

    public static List<Target> targets() {
        return List.of(Target.answering("import", input -> {
                    try {
                        return Reading.of(ClassifiedImportFilesTest.imported(Path.of("file"), input)
                                .contains("backends:"));
                    } catch (ConfigurationException refused) {
                        return Reading.refused(
                                refused.errors().stream().map(Object::toString).toList());
                    }
                })
                .by(new LinesGrammar(0, "\"")));
    }
}
