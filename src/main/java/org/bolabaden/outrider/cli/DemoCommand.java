package org.bolabaden.outrider.cli;

import java.nio.file.Path;
import org.bolabaden.outrider.cli.demo.Demo;
import org.bolabaden.outrider.cli.demo.DemoProxy;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider demo} runs three nodes on this machine, so that a user can watch a failover. */
@Command(
        name = "demo",
        description = "Runs three nodes on this machine, each with a proxy, Outrider and applications, until Ctrl-C.")
final class DemoCommand extends BaseCommand {
    @Option(names = "--directory", paramLabel = "DIR", description = "Where its files go (default: a temporary one)")
    private @Nullable Path directory;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after N seconds (default: never)")
    private int seconds;

    @Option(
            names = "--proxy",
            paramLabel = "PROXY",
            description = "${COMPLETION-CANDIDATES} (default: traefik if it is on the PATH)")
    private @Nullable DemoProxy proxy;

    @Override
    public Integer call() throws Exception {
        return new Demo(terminal().out(), directory, seconds, proxy).run() ? FINE : BAD_USAGE;
    }
}
