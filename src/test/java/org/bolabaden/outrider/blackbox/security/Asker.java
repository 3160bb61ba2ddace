package org.bolabaden.outrider.blackbox.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.DescribedResponses;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Sidecar;

/**
 * A user with an HTTP client on a host of the test network.
 *
 * @param user the uid that the client runs as
 */
record Asker(Namespaces network, String host, int user) {
    private static final int ROOT = 0;

    /**
     * What came back; no response at all is status 0.
     *
     * @param said his headers
     */
    record Response(List<String> said, int status, String head, String body) {
        boolean isGood() {
            return status >= 200 && status < 300;
        }
    }

    /** What he says of himself, beside the request. */
    Response ask(String method, String url, List<String> headers, String body) {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "-i", "-m", "8", "-X", method));
        headers.forEach(header -> command.addAll(List.of("-H", header)));
        if (!body.isEmpty()) {
            command.addAll(List.of("--data", body));
        }
        command.add(url);
        String said = run(command);
        int end = said.indexOf("\r\n\r\n");
        String head = end < 0 ? said : said.substring(0, end);
        String[] first = head.split(" ", 3);
        int status = first[0].startsWith("HTTP/") ? Integer.parseInt(first[1]) : 0;
        String content = end < 0 ? "" : said.substring(end + 4);
        String type = DescribedResponses.header(head, "content-type");
        // A proxy in between answers with other types.
        if (url.contains("/api/v1/") && type.contains("json")) {
            DescribedResponses.checked(
                    method, url.substring(url.indexOf("/api/v1/")), new Sidecar.Response(status, type, content));
        }
        return new Response(headers, status, head, content);
    }

    Response get(String url, String... headers) {
        return ask("GET", url, List.of(headers), "");
    }

    /** Runs that as him, to its end; what it says. */
    String run(List<String> command) {
        try {
            Process process = start(command);
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return said;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    Process start(List<String> command) throws IOException {
        List<String> own = new ArrayList<>();
        if (user != ROOT) {
            own.addAll(List.of(Artefact.asUser(user)));
        }
        own.addAll(command);
        return new ProcessBuilder(network.on(host, own))
                .redirectErrorStream(true)
                .start();
    }
}
