package org.bolabaden.outrider.cli.start;

import java.nio.file.Path;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.demo.Demo;
import org.bolabaden.outrider.cli.demo.DemoProxyKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider demo} runs three nodes on this machine, so that a user can watch a failover. */
@Command(
        name = "demo",
        description =
                "Runs three nodes on this machine, shows their failovers in a tour, and keeps them up until Ctrl-C.")
public final class DemoCommand extends BaseCommand {
    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for the demo's files" + " (default: a temporary one)")
    private @Nullable Path directory;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after N seconds (default: never)")
    private int seconds;

    @Option(
            names = "--proxy",
            paramLabel = "PROXY",
            description = "The HTTP proxy: ${COMPLETION-CANDIDATES} (default: traefik if it is on the PATH)")
    private @Nullable DemoProxyKind proxy;

    @Option(names = "--once", description = "Stop after the tour, with exit code 1 if a step failed")
    private boolean once;

    @Override
    public Integer call() throws Exception {
        return switch (new Demo(terminal().out(), new Demo.Options(directory, seconds, proxy, once)).run()) {
            case FINE -> FINE;
            case TOUR_FAILED -> UNHEALTHY;
            case NOT_STARTED -> BAD_USAGE;
        };
    }
}
