package org.bolabaden.outrider.publicfiles;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One retyped haproxy.cfg. The README beside the files explains their comments. */
record PublicFile(String name, String text) {

    private static final Pattern RANGE = Pattern.compile("\\{(\\d+)\\.\\.(\\d+)}");
    private static final Pattern SERVER =
            Pattern.compile("(?m)^ +server \\S+ ([\\w.]+)(?::(\\d+))?(?:.* port (\\d+))?");

    /** One program behind HAProxy, which may have a second port for checks. */
    record Server(String host, int port, int checkPort) {
        String address() {
            return host + ":" + port;
        }
    }

    static List<PublicFile> all() throws IOException {
        List<PublicFile> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/public-haproxy"))) {
            for (Path file : files.filter(one -> one.toString().endsWith(".cfg"))
                    .sorted()
                    .toList()) {
                all.add(new PublicFile(
                        file.getFileName().toString().replace(".cfg", ""),
                        Files.readAllLines(file).stream()
                                .flatMap(PublicFile::expanded)
                                .collect(Collectors.joining("\n", "", "\n"))));
            }
        }
        return all;
    }

    private static Stream<String> expanded(String line) {
        Matcher range = RANGE.matcher(line);
        return range.find()
                ? IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)))
                        .mapToObj(number -> line.replace(range.group(), "{}").replace("{}", Integer.toString(number)))
                : Stream.of(line);
    }

    List<String> comments(String key) {
        String start = "# " + key + ": ";
        return text.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    List<URI> urls() {
        return comments("visit").stream().map(URI::create).toList();
    }

    boolean speaks(int port, String protocol) {
        return comments("speaks").contains(port + " " + protocol);
    }

    /** Returns one entry for each {@code server} line. A server without a port gets the client's. */
    List<Server> servers() {
        return SERVER.matcher(text)
                .results()
                .map(line -> {
                    int port = line.group(2) == null ? urls().getFirst().getPort() : Integer.parseInt(line.group(2));
                    return new Server(
                            line.group(1).replaceFirst("host_?", "10.99.0.10"),
                            port,
                            line.group(3) == null ? port : Integer.parseInt(line.group(3)));
                })
                .toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
