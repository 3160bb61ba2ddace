package org.bolabaden.outrider.features.distribution.git;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;

/** Turns git's output after a failure into one line that names the fault and the remedy, and has no secret. */
final class GitErrors {
    private static final Pattern ERROR_LINE =
            Pattern.compile("(?:fatal|error|ERROR|remote|ssh): .*|.*(?:Permission denied|verification failed).*");
    private static final Pattern TIME_TAKEN = Pattern.compile(" after [0-9]+ (ms|milliseconds)");
    private static final int MAX_LINE = 300;

    private static final List<Map.Entry<Pattern, String>> REMEDIES = List.of(
            Map.entry(
                    Pattern.compile("could not read (Username|Password)|Authentication failed|error: 40[13]"),
                    "check that token_file holds a token that can read the repository"),
            Map.entry(
                    Pattern.compile("Permission denied"),
                    "check that key_file is a key with access to the repository, and that only this user can read it"),
            Map.entry(
                    Pattern.compile("Host key verification failed|host key"),
                    "put the server's current host key into known_hosts_file"),
            Map.entry(
                    Pattern.compile("error: 30[1278]"),
                    "the repository was renamed or moved, or its URL needs https:// or a .git suffix: set 'repo' to the"
                            + " current URL"),
            Map.entry(
                    Pattern.compile("dubious ownership"),
                    "on the repository's host, run: git config --system --add safe.directory PATH"),
            Map.entry(
                    Pattern.compile("[Rr]epository.* not found|does not appear to be a git repository"),
                    "check that 'repo' is correct, and that the token or key has access to it"),
            Map.entry(
                    Pattern.compile("error: 429"),
                    "the git server rate-limits requests: raise interval in" + " distribution.yaml"),
            Map.entry(
                    Pattern.compile("certificate"),
                    "renew the server's certificate, or name its CA in the variable GIT_SSL_CAINFO"));

    private GitErrors() {}

    /**
     * Returns the message for a failed git command.
     *
     * @param what the operation, such as {@code git fetch}
     */
    static String line(String what, Result result) {
        return switch (result) {
            case Result.NotStarted not ->
                "git cannot be started (" + not.reason() + "); install git, or set method: none in distribution.yaml";
            case Result.TimedOut late ->
                what + " did not end within " + late.limit().toSeconds() + " s; is the repository reachable?";
            case Result.Stopped stopped -> what + " was stopped";
            case Result.Ended ended -> what + ": " + describe(ended);
        };
    }

    /**
     * Returns a text that stays the same while a fault lasts. The message does not: it names the command that met the
     * fault, has the time that a connection took to fail, and words a refused token by the request that was refused.
     */
    static String fault(Result result) {
        return result instanceof Result.Ended ended
                ? remedy(ended)
                        .orElseGet(() -> TIME_TAKEN.matcher(errorLine(ended)).replaceAll(""))
                : line("git", result);
    }

    private static String describe(Result.Ended ended) {
        return errorLine(ended) + remedy(ended).map(remedy -> "; " + remedy).orElse("");
    }

    private static String errorLine(Result.Ended ended) {
        List<String> lines = ended.output().lines().map(String::strip).toList();
        String errorLine = lines.stream()
                .filter(line -> ERROR_LINE.matcher(line).matches())
                .findFirst()
                .or(() -> lines.stream().filter(line -> !line.isEmpty()).reduce((first, last) -> last))
                .orElse("ended with exit code " + ended.exit());
        return PrintableText.line(ProgramOutputRedactor.ofAny().shown(errorLine), MAX_LINE);
    }

    private static Optional<String> remedy(Result.Ended ended) {
        return REMEDIES.stream()
                .filter(remedy -> remedy.getKey().matcher(ended.output()).find())
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
