package org.bolabaden.outrider.cli.everyday;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import jdk.nio.Channels;
import org.bolabaden.outrider.cli.command.BaseCommand;

/**
 * Ends a command that follows events or status when its output pipe is closed, as after {@code | head -1}, even while
 * the command has nothing to write.
 */
final class BrokenPipeWatch {
    private static final Path OUTPUT = Path.of("/proc/self/fd/1");
    private static final long PAUSE_NANOS = 500_000_000;

    private BrokenPipeWatch() {}

    static void start() {
        Thread.ofPlatform().name("reader").daemon().start(() -> {
            if (!awaitClosedPipe()) {
                while (!System.out.checkError()) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            Runtime.getRuntime().exit(BaseCommand.FINE);
        });
    }

    /**
     * Blocks until the reader closes the pipe. Returns false at once if standard output is not a pipe that can be
     * opened.
     */
    private static boolean awaitClosedPipe() {
        try {
            if (!Files.readSymbolicLink(OUTPUT).toString().startsWith("pipe:")) {
                return false;
            }
            // The pipe is opened a second time, so that standard output itself stays blocking. A pipe's writing end is
            // selected as readable when it has an error.
            try (FileOutputStream pipe = new FileOutputStream(OUTPUT.toFile(), true);
                    Selector selector = Selector.open()) {
                Channels.readWriteSelectableChannel(pipe.getFD(), new ClosedWithItsStream())
                        .configureBlocking(false)
                        .register(selector, SelectionKey.OP_READ);
                return selector.select() > 0;
            }
        } catch (IOException foreign) {
            return false;
        }
    }

    private static final class ClosedWithItsStream implements Channels.SelectableChannelCloser {
        @Override
        public void implCloseChannel(SelectableChannel channel) {}

        @Override
        public void implReleaseChannel(SelectableChannel channel) {}
    }
}
