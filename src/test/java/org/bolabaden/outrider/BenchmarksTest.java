package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The benchmarks in bench/java call the program's classes, and no build but {@code bench/run} would notice a change of
 * those.
 */
@Tag("slow")
class BenchmarksTest {
    private static final Pattern CLASS_NAME = Pattern.compile("org\\.bolabaden\\.outrider[\\w.]+");

    @Test
    void theBenchmarksCompileAndHaveTheClassesThatTheScriptsStart(@TempDir Path classes) throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.walk(Path.of("bench/java"))) {
            Stream<String> options =
                    Stream.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
            Stream<String> sources = files.map(Path::toString).filter(name -> name.endsWith(".java"));

            int exit = ToolProvider.getSystemJavaCompiler()
                    .run(null, said, said, Stream.concat(options, sources).toArray(String[]::new));

            assertThat(exit).as("%s", said).isZero();
        }
        assertThat(namedByScripts())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(classes.resolve(name.replace('.', '/') + ".class"))
                        .exists());
    }

    private static List<String> namedByScripts() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(Path.of("bench/sidebyside"), "*.py")) {
            for (Path script : scripts) {
                CLASS_NAME.matcher(Files.readString(script)).results().forEach(name -> names.add(name.group()));
            }
        }
        return names;
    }
}
