package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The socket of a {@link StandInDocker}. It speaks HTTP, keeps the event streams, and knows nothing of containers. */
final class DockerSocket {
    private final Path file;
    private final BiFunction<HttpMessage, String, HttpMessage> api;
    private final List<Subscriber> eventReaders = new ArrayList<>();
    private final List<JsonNode> published = new ArrayList<>();
    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private volatile Optional<String> rawAnswer = Optional.empty();
    private Optional<String> firstEvent = Optional.empty();
    private ServerSocketChannel listener;

    /** A reader of events, with the {@code filters} of its request. */
    private record Subscriber(OutputStream out, JsonNode filters) {
        boolean wants(JsonNode event) {
            return allows("type", event.path("Type").asText())
                    && allows("event", event.path("Action").asText().replaceFirst(":.*", ""));
        }

        /** A filter is a list of values, or an object that has them as keys. */
        private boolean allows(String key, String value) {
            JsonNode filter = filters.path(key);
            return filter.isEmpty()
                    || filter.has(value)
                    || filter.valueStream().anyMatch(one -> one.asText().equals(value));
        }
    }

    /** Creates the socket for an API that gets each request, and its path without version and query. */
    DockerSocket(Path file, BiFunction<HttpMessage, String, HttpMessage> api) {
        this.file = file;
        this.api = api;
    }

    Path file() {
        return file;
    }

    List<String> asked() {
        return List.copyOf(asked);
    }

    void answerRaw(String text) {
        rawAnswer = Optional.of(text);
    }

    synchronized void listen() {
        try {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(file);
            listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(file));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        ServerSocketChannel bound = listener;
        Thread.startVirtualThread(() -> accept(bound));
    }

    private void accept(ServerSocketChannel bound) {
        try {
            while (true) {
                SocketChannel connection = bound.accept();
                Thread.startVirtualThread(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The socket was closed.
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(connection));
            OutputStream out = Channels.newOutputStream(connection);
            while (true) {
                HttpMessage request = HttpMessage.readFrom(in, false);
                asked.add(request.method() + " " + request.path().replaceFirst("\\?.*", ""));
                String path = request.path().replaceAll("^/v[0-9.]+|\\?.*", "");
                if (path.equals("/events")) {
                    subscribe(new Subscriber(out, filtersOf(request)), parameter(request, "since"));
                } else if (rawAnswer.isPresent()) {
                    out.write(rawAnswer.get().getBytes(UTF_8));
                    return;
                } else {
                    api.apply(request, path).writeTo(out);
                }
            }
        } catch (IOException gone) {
            // The client closed its connection.
        }
    }

    private static JsonNode filtersOf(HttpMessage request) {
        return YamlFile.parse(parameter(request, "filters").orElse("{}"));
    }

    private static Optional<String> parameter(HttpMessage request, String name) {
        Matcher value = Pattern.compile("[?&]" + name + "=([^&]+)").matcher(request.path());
        return value.find() ? Optional.of(URLDecoder.decode(value.group(1), UTF_8)) : Optional.empty();
    }

    private synchronized void subscribe(Subscriber reader, Optional<String> since) throws IOException {
        reader.out()
                .write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
                        .getBytes(UTF_8));
        eventReaders.add(reader);
        since.map(Double::parseDouble)
                .ifPresentOrElse(
                        second -> replay(reader, second), () -> firstEvent.ifPresent(event -> send(reader, event)));
    }

    private void replay(Subscriber reader, double sinceSecond) {
        published.stream()
                .filter(event -> event.path("timeNano").asLong() >= sinceSecond * 1e9 && reader.wants(event))
                .forEach(event -> send(reader, event.toString()));
    }

    synchronized void beginNewStreamsWith(String event) {
        firstEvent = Optional.of(event);
    }

    synchronized void tell(String event) {
        eventReaders.removeIf(reader -> !send(reader, event));
    }

    /** Sends the event to those subscribers whose filters let it pass. */
    synchronized void publish(JsonNode event) {
        published.add(event);
        eventReaders.removeIf(reader -> reader.wants(event) && !send(reader, event.toString()));
    }

    private static boolean send(Subscriber reader, String event) {
        String line = event + "\n";
        try {
            reader.out()
                    .write("%x\r\n%s\r\n"
                            .formatted(line.getBytes(UTF_8).length, line)
                            .getBytes(UTF_8));
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    synchronized void endEventStreams() throws IOException {
        for (Subscriber reader : eventReaders) {
            reader.out().close();
        }
        eventReaders.clear();
    }

    synchronized void close() {
        try {
            listener.close();
            endEventStreams();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
