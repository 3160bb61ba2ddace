package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A filter looks at its value. A condition that does not is written as an {@code if}, where a reader expects it. */
@Tag("untimed")
class FilterLambdasTest {
    @Test
    void noFilterOfTheProductIgnoresItsValue() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            sources = files.filter(file -> file.toString().endsWith(".java")).toList();
        }

        assertThat(sources).isNotEmpty();
        assertThat(ignoringTheirValue(sources)).as("filters to write as an if").isEmpty();
    }

    @Test
    void suchAFilterIsFoundWhateverItsParameterIsCalled(@TempDir Path directory) throws IOException {
        Path sample = Files.writeString(directory.resolve("Sample.java"), """
                class Sample {
                    void run() {
                        name.filter(any -> wanted);
                        name.filter(_ -> wanted).isPresent();
                        name.filter(host -> route.host().equals("host"));
                        name.filter(host -> hosts.stream().anyMatch(host::equals));
                        name.filter(String::isEmpty).map(any -> wanted);
                    }
                }
                """);

        assertThat(ignoringTheirValue(List.of(sample))).containsExactly(sample + ":3", sample + ":4", sample + ":5");
    }

    /** Returns the file and line of each lambda that is given to a method {@code filter} and ignores its parameter. */
    private static List<String> ignoringTheirValue(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> found = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                for (LambdaExpressionTree lambda : filters(unit)) {
                    if (!usesItsParameter(lambda)) {
                        long line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, lambda));
                        found.add(unit.getSourceFile().getName() + ":" + line);
                    }
                }
            }
        }
        return found;
    }

    private static List<LambdaExpressionTree> filters(CompilationUnitTree unit) {
        List<LambdaExpressionTree> filters = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                if (call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("filter")
                        && call.getArguments().size() == 1
                        && call.getArguments().getFirst() instanceof LambdaExpressionTree lambda) {
                    filters.add(lambda);
                }
                return super.visitMethodInvocation(call, null);
            }
        }.scan(unit, null);
        return filters;
    }

    private static boolean usesItsParameter(LambdaExpressionTree lambda) {
        Set<String> names = new HashSet<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitIdentifier(IdentifierTree identifier, Void unused) {
                names.add(identifier.getName().toString());
                return null;
            }
        }.scan(lambda.getBody(), null);
        return lambda.getParameters().stream()
                .anyMatch(parameter -> names.contains(parameter.getName().toString()));
    }
}
