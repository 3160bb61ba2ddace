package org.bolabaden.outrider.cli.change;

import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;

/**
 * Asks the installer's wrapper, {@code helm-free-deploy/outrider/command.in}, since Outrider's own container may not use
 * Docker. Each request is a line on standard output, and its exit code a line on standard input. Any other line, or the end of
 * the input, says that the user has pressed Ctrl-C.
 */
final class WrapperHostCommands implements HostCommands {

    private final Terminal terminal;
    private final BlockingQueue<Integer> exitCodes = new LinkedBlockingQueue<>();

    /** Begins to listen. Ctrl-C interrupts the caller's thread. */
    WrapperHostCommands(Terminal terminal) {
        this.terminal = terminal;
        Thread worker = Thread.currentThread();
        Thread.ofPlatform().daemon().name("wrapper").start(() -> {
            new Scanner(System.in, StandardCharsets.UTF_8)
                    .tokens()
                    .takeWhile(line -> line.matches("[0-9]{1,3}"))
                    .map(Integer::valueOf)
                    .forEach(exitCodes::add);
            worker.interrupt();
        });
    }

    private int ask(String request) throws InterruptedException {
        terminal.err().flush();
        System.out.println(request);
        System.out.flush();
        return exitCodes.take();
    }

    @Override
    public int runCommand() throws InterruptedException {
        return ask("run");
    }

    @Override
    public void printLog(ContainerRun container) throws InterruptedException {
        var _ = ask("logs " + container.id());
    }

    @Override
    public boolean passesHealthCheck(ContainerRun container) throws InterruptedException {
        return ask("check " + container.id()) == 0;
    }
}
