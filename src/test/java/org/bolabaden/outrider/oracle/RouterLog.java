package org.bolabaden.outrider.oracle;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** Tells by the access log of the one Traefik which router took a request. */
final class RouterLog {
    /** The header by which a request is found in the log. */
    static final String HEADER = "X-Request-Number";

    private static final Pattern NUMBER = Pattern.compile("\"request_" + HEADER + "\":\"(\\d+)\"");
    private static final Pattern ROUTER = Pattern.compile("s\\d{5}-r\\d\\d(-http)?");

    private final String pathOfTraefik;
    private final Path file;
    private final Map<Integer, String> routers = new HashMap<>();
    private long read;

    RouterLog(FleetNode host) {
        pathOfTraefik = host.isInstalled() ? "/var/lib/traefik/access.log" : "access.log";
        file = host.isInstalled()
                ? host.installed().pathOf("traefik", pathOfTraefik)
                : host.directory().resolve(pathOfTraefik);
    }

    /** What Traefik's static configuration needs for this log. */
    String settings() {
        return """
                accessLog:
                  filePath: %s
                  format: json
                  addInternals: true
                  fields: {defaultMode: drop, names: {RouterName: keep}, headers: {names: {%s: keep}}}
                """.formatted(pathOfTraefik, HEADER);
    }

    /**
     * The name of a set-up's router within a name that Traefik gave it; of a child router, the parent's. Else empty.
     */
    static String routerIn(String text) {
        return ROUTER.matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }

    /** Empty if no router of a set-up took it. */
    synchronized String routerOf(int request) {
        if (!routers.containsKey(request)) {
            readOn();
        }
        return routers.getOrDefault(request, "");
    }

    private void readOn() {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[(int) (log.length() - read)];
            log.seek(read);
            log.readFully(bytes);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            read += whole.length();
            whole.lines()
                    .forEach(line -> NUMBER.matcher(line)
                            .results()
                            .forEach(number -> routers.put(Integer.valueOf(number.group(1)), routerIn(line))));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
