package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Validates the rendered HAProxy files with one run of {@code haproxy -c}. A user's own template that has a
 * {@code validate} command is left to that command.
 */
public final class HaproxySyntaxCheck implements OutputCheck {
    /** The time limit of {@code haproxy -c}. 5,000 servers take only 136 ms, but a name lookup may hang. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private static final List<Path> USUAL = List.of(Path.of("/usr/sbin"), Path.of("/usr/local/sbin"));
    // What "haproxy -c" prints for a file without listeners, as rendered from a registry without services. The file is
    // accepted, since a stats socket or another file can listen.
    private static final String NO_LISTENER = "has no error but will not start (no listener)";

    // The built-in templates have HAProxy look names up when it starts anew. A check must not wait for a name server.
    private static final Map<String, String> WITHOUT_LOOKUPS = Map.of("OUTRIDER_CHECK", "1");

    private final ProcessRunner runner;
    private final Duration timeout;
    private final List<Path> programs;

    /**
     * Creates the check by {@code haproxy -c}.
     *
     * @param runner runs the program
     * @param timeout the time limit of one run
     * @param program the HAProxy executable; if empty, it is looked for in the {@code PATH} and the usual system
     *     directories
     */
    public HaproxySyntaxCheck(ProcessRunner runner, Duration timeout, Optional<Path> program) {
        this.runner = runner;
        this.timeout = timeout;
        this.programs =
                program.map(List::of).orElseGet(() -> searchPath(System.getenv().getOrDefault("PATH", "")));
    }

    /** Returns true if a HAProxy executable is available to validate files. */
    public boolean possible() {
        return program().isPresent();
    }

    private Optional<Path> program() {
        return programs.stream()
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static List<Path> searchPath(String path) {
        return Stream.concat(
                        Stream.of(path.split(":", -1))
                                .filter(part -> !part.isEmpty())
                                .map(Path::of),
                        USUAL.stream())
                .map(directory -> directory.resolve("haproxy"))
                .toList();
    }

    @Override
    public List<String> errors(List<CandidateOutput> candidates) {
        Optional<Path> program = program();
        List<CandidateOutput> ours = candidates.stream()
                .filter(HaproxySyntaxCheck::isOurs)
                .filter(candidate ->
                        program.isPresent() || candidate.template().validate().isEmpty())
                .toList();
        if (ours.isEmpty()) {
            return List.of();
        }
        if (program.isEmpty()) {
            return List.of(ours.getFirst().template().output()
                    + ": cannot be checked, the haproxy binary was not found: install haproxy, or give"
                    + " templates[].validate a command that checks the file where HAProxy runs");
        }
        return errors(program.get(), ours);
    }

    private static boolean isOurs(CandidateOutput candidate) {
        boolean checkedByCommand = !candidate.template().isBuiltin()
                && !candidate.template().validate().isEmpty();
        return candidate.proxy() == ProxyKind.HAPROXY && !checkedByCommand;
    }

    private List<String> errors(Path program, List<CandidateOutput> candidates) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "-c"));
        Map<Path, Path> shown = new LinkedHashMap<>();
        for (CandidateOutput candidate : candidates) {
            command.addAll(List.of("-f", candidate.file().toString()));
            shown.put(candidate.file(), candidate.template().output());
        }
        String output =
                String.join(", ", shown.values().stream().map(Path::toString).toList());
        return switch (runner.run(command, WITHOUT_LOOKUPS, timeout)) {
            case ProcessRunner.Result.Ended ended
            when ended.exit() == 0 || ended.output().contains(NO_LISTENER) -> List.of();
            case ProcessRunner.Result.Ended ended -> {
                // HAProxy quotes the words that it rejects, so secrets in its output must be masked.
                ProgramOutputRedactor redactor = ProgramOutputRedactor.about(
                        candidates.stream().map(CandidateOutput::text).collect(Collectors.joining("\n")));
                yield errors(ended, output, shown).stream().map(redactor::shown).toList();
            }
            case ProcessRunner.Result.TimedOut timedOut ->
                List.of(output + ": " + program + " -c did not end within "
                        + timedOut.limit().toMillis() + " ms; a host name in the file may be slow to resolve");
            case ProcessRunner.Result.NotStarted failed ->
                List.of(output + ": cannot be checked, " + program + " does not start: " + failed.reason());
            case ProcessRunner.Result.Stopped stopped ->
                List.of(output + ": was not checked, since Outrider is stopping");
        };
    }

    private static List<String> errors(ProcessRunner.Result.Ended ended, String output, Map<Path, Path> shown) {
        List<String> errors = ConfigErrorParser.errors(ended.output().lines().toList(), shown);
        return errors.isEmpty()
                ? List.of(output + ": haproxy -c ended with " + ended.exit() + ": " + ended.lastLine())
                : errors;
    }
}
