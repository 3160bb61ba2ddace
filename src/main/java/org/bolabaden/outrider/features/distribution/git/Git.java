package org.bolabaden.outrider.features.distribution.git;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;

/** Runs git, one command at a time, each for a bounded time. */
final class Git implements AutoCloseable {
    // The limit on git's output, enough to list the maximum number of files in a registry.
    static final int MAX_OUTPUT = 4 << 20;

    private final ProcessRunner runner =
            new ProcessRunner(new ProcessRunner.Options(false, Duration.ofMillis(500), MAX_OUTPUT));

    /** The environment and time limit with which git is called. */
    record Call(GitEnvironment environment, Duration limit, Map<String, String> extraVariables) {
        Call(GitEnvironment environment, Duration limit) {
            this(environment, limit, Map.of());
        }

        /** Returns this call with one more environment variable. */
        Call with(String name, String value) {
            Map<String, String> more = new HashMap<>(extraVariables);
            more.put(name, value);
            return new Call(environment, limit, more);
        }
    }

    /**
     * Runs git and returns its output.
     *
     * @param what the operation's name, for the error message
     * @param arguments the arguments after the options that every call has
     * @throws FetchException when git does not exit with 0
     */
    String run(String what, Call call, List<String> arguments) throws FetchException {
        List<String> all = new ArrayList<>(List.of("git"));
        all.addAll(call.environment().options());
        all.addAll(arguments);
        Map<String, String> variables = new HashMap<>(call.environment().environment());
        variables.putAll(call.extraVariables());
        Result result = runner.run(all, variables, call.limit());
        if (result instanceof Result.Ended ended && ended.exit() == 0) {
            return ended.output();
        }
        throw FetchException.failed(GitErrors.line(what, result), GitErrors.fault(result));
    }

    /** Stops a git command that is still running. */
    @Override
    public void close() {
        runner.close();
    }
}
