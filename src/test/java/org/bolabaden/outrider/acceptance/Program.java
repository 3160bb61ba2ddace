package org.bolabaden.outrider.acceptance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.blackbox.Namespaces;

/** A program on a host that is no node. */
final class Program {
    private final Namespaces network;
    private final String host;
    private final Path log;
    private final List<String> command;
    private Process process;

    Program(Namespaces network, String host, Path log, List<String> command) {
        this.network = network;
        this.host = host;
        this.log = log;
        this.command = List.copyOf(command);
    }

    Program start() {
        process = network.start(host, log, command.toArray(String[]::new));
        return this;
    }

    long pid() {
        return process.pid();
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** kill -9, of its children too. */
    void kill() {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(one -> one.onExit().orTimeout(10, TimeUnit.SECONDS).join());
    }

    @Override
    public String toString() {
        return command.getFirst() + " on " + host;
    }
}
