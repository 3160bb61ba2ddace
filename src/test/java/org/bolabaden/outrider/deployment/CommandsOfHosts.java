package org.bolabaden.outrider.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.cli.OutriderCommand;
import org.bolabaden.outrider.released.ReleasedProgram;

/**
 * Runs Outrider's commands for the hosts of an {@link AppliedFleet} in this JVM, because a new one for each would take
 * most of a run's time. A request has the command's words on a line, and then its input. The response has the exit code
 * on a line, and then the output.
 */
final class CommandsOfHosts implements AutoCloseable {
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Runnable cut;

    /** @param cut is run for the word {@code cut} */
    CommandsOfHosts(Path socket, Runnable cut) throws IOException {
        this.cut = cut;
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    /** Returns the script that passes its arguments and its input on. */
    static String client(Path socket) {
        return "{ echo \"$*\"; cat; } | socat -t 60 - UNIX:" + socket + " | { read -r exit; cat; exit \"$exit\"; }";
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept()) {
                String[] request = new String(Channels.newInputStream(client).readAllBytes(), UTF_8).split("\n", 2);
                if (request.length == 2) {
                    Channels.newOutputStream(client)
                            .write(run(request[0], request[1]).getBytes(UTF_8));
                }
            } catch (IOException gone) {
                // The client was cut off, or the test is over.
            }
        }
    }

    private String run(String command, String input) {
        if (command.equals("cut")) {
            cut.run();
            return "0\n";
        }
        String[] words = command.split(" ");
        if (command.startsWith("node translate ")) {
            // Only the faulty scripts of LongApplies have this step.
            Debian.Ended ended = Debian.run(
                    60,
                    Stream.concat(ReleasedProgram.command().stream(), Stream.of(words))
                            .toArray(String[]::new));
            return ended.exit() + "\n" + ended.said();
        }
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        synchronized (CommandsOfHosts.class) {
            InputStream own = System.in;
            System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
            try {
                return new OutriderCommand().line(words).setOut(out).setErr(out).execute(words) + "\n" + said;
            } finally {
                System.setIn(own);
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
