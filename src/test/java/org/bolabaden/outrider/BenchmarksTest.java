package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmarks in bench/java call the program's classes, and no build but {@code bench/run} would notice a change of those. */
@Tag("slow")
class BenchmarksTest {
    @Test
    void theBenchmarksCompileAgainstTheProgram(@TempDir Path classes) throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.walk(Path.of("bench/java"))) {
            Stream<String> options =
                    Stream.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
            Stream<String> sources = files.map(Path::toString).filter(name -> name.endsWith(".java"));

            int exit = ToolProvider.getSystemJavaCompiler()
                    .run(null, said, said, Stream.concat(options, sources).toArray(String[]::new));

            assertThat(exit).as("%s", said).isZero();
        }
    }
}
