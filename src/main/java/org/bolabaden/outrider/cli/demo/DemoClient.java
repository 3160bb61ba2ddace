package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The demo's visitor. It asks every node for every service, and reports which node answered. Failures are not reported
 * while the nodes are still starting.
 */
final class DemoClient {
    private static final int TIMEOUT_MS = 2_000;
    private static final int REQUESTS = 4;
    // Failures are hidden for this many rounds while the nodes start. At two rounds a second, that is at least a
    // minute.
    private static final int ROUNDS_OF_A_START = 120;

    private final List<DemoNode> nodes;
    private String last = "";
    private int rounds;
    private boolean failed;

    DemoClient(List<DemoNode> nodes) {
        this.nodes = nodes;
    }

    /** Asks every node for each host. Returns the table of answers if it has changed, and else empty text. */
    String round(List<String> hosts) {
        failed = false;
        List<String> lines = new ArrayList<>();
        for (String host : hosts) {
            List<String> cells = new ArrayList<>();
            for (DemoNode node : nodes) {
                cells.add("%-22s".formatted("via " + node.name() + ": " + answers(node, host)));
            }
            lines.add("    %-13s %s".formatted(host, String.join("  ", cells).stripTrailing()));
        }
        if (failed && last.isEmpty() && ++rounds < ROUNDS_OF_A_START) {
            return "";
        }
        String text = String.join("\n", lines);
        String news = text.equals(last) ? "" : text;
        last = text;
        return news;
    }

    private String answers(DemoNode node, String host) {
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < REQUESTS; i++) {
            counts.merge(ask(node, host), 1, Integer::sum);
        }
        return String.join(" ", counts.keySet());
    }

    // The answer's last line is the name of the node that gave it.
    private String ask(DemoNode node, String host) {
        String request = "GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.address(), DemoNode.EDGE_PORT), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            String[] lines = new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .split("\r?\n", -1);
            if (lines[0].contains(" 200 ")) {
                return lines[lines.length - 1];
            }
            failed = true;
            return lines[0].replaceFirst("^HTTP/1.. ", "");
        } catch (IOException unreachable) {
            failed = true;
            return "no answer";
        }
    }
}
