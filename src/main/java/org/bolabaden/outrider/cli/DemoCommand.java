package org.bolabaden.outrider.cli;

import java.nio.file.Path;
import org.bolabaden.outrider.cli.demo.Demo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider demo} runs three nodes on this machine, so that a user can watch a failover. */
@Command(
        name = "demo",
        description = "Runs three nodes on this machine, each with HAProxy, Outrider and backends, until Ctrl-C.")
final class DemoCommand extends BaseCommand {
    @Option(names = "--directory", paramLabel = "DIR", description = "Where its files go (default: a temporary one)")
    private @Nullable Path directory;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after N seconds (default: never)")
    private int seconds;

    @Override
    public Integer call() throws Exception {
        return new Demo(terminal().out(), directory, seconds).run() ? FINE : BAD_USAGE;
    }
}
