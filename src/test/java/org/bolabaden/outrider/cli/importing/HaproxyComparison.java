package org.bolabaden.outrider.cli.importing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.support.process.FreePorts;

/**
 * Runs a haproxy.cfg on HAProxy and its import on both our edges, and judges their responses to the same requests.
 *
 * <p>In a file, {@code {{http:NAME}}} and {@code {{tls:NAME}}} are the addresses of an application, {@code {{tcp}}} is
 * the port of its tcp services, and {@code {{other}}} any further port. The original gets ports of loopback for 80 and
 * 443.
 */
final class HaproxyComparison implements AutoCloseable {
    private static final List<String> HEADERS = List.of("x-tag", "x-role", "server");
    private static final List<String> WITH_TLS = List.of("shop", "blog", "api", "admin", "mail", "chat");
    private static final Pattern BLANK = Pattern.compile("\\{\\{(\\w+):?(\\w*)}}");

    private final Path directory;
    private final Path certificate;
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final Map<String, Integer> tlsPorts = new HashMap<>();
    private final EdgePorts ports = EdgePorts.free();
    private final int tcp = FreePorts.next();
    private final int other = FreePorts.next();
    private final OurEdge haproxy;
    private final OurEdge traefik;
    private final PlainHaproxy endsTls;

    HaproxyComparison(Path directory) throws IOException {
        this.directory = directory;
        certificate = OurEdge.certificate(directory);
        haproxy = new OurHaproxy(directory.resolve("haproxy"));
        traefik = new OurTraefik(directory.resolve("traefik"));
        StringBuilder text = new StringBuilder("defaults\n  timeout connect 20s\n");
        for (String name : WITH_TLS) {
            tlsPorts.put(name, FreePorts.next());
            text.append("listen %s\n  bind 127.0.0.1:%d ssl crt %s\n  server one 127.0.0.1:%d\n"
                    .formatted(name, tlsPorts.get(name), certificate, network.application(name)));
        }
        endsTls = new PlainHaproxy(Files.createDirectories(directory.resolve("tls")), text.toString());
    }

    /** Adds the judgements of these requests. */
    void compare(String name, String template, List<HaproxyRequest> requests, Judgements judgements) throws Exception {
        String file = BLANK.matcher(template).replaceAll(blank -> filled(blank.group(1), blank.group(2)));
        String imported =
                ClassifiedImportFilesTest.imported(Path.of("haproxy.cfg"), file.getBytes(StandardCharsets.UTF_8));
        String setUp = name + "\n" + file + imported;
        List<Seen> originals;
        List<Seen> byHttps;
        try (PlainHaproxy _ = new PlainHaproxy(directory, onLoopback(file))) {
            originals = ask(ports, requests);
            byHttps = ask(
                    ports,
                    requests.stream().map(HaproxyRequest::byHttps).toList(),
                    at -> isSentToHttps(requests.get(at), originals.get(at)));
        }
        for (OurEdge edge : List.of(haproxy, traefik)) {
            HaproxyComments comments = new HaproxyComments(serve(edge, imported, file, setUp));
            IntPredicate asked = at -> edge == haproxy || !requests.get(at).tcp();
            List<Seen> responses = ask(edge.ports(), requests, asked);
            IntStream.range(0, requests.size()).filter(asked).forEach(at -> {
                HaproxyRequest request = requests.get(at);
                Seen ours = responses.get(at);
                // A redirect to HTTPS, where the request is then not served, counts as what happens there.
                boolean detour = byHttps.get(at) != null && ours.kind() == Seen.Kind.REFUSED;
                Seen original = detour ? byHttps.get(at) : originals.get(at);
                boolean said = comments.say(request, original, ours) || (request.respellsAPath() && !ours.isServed());
                judgements.add(setUp, edge + ", " + request, original, ours, said);
            });
        }
        // The next original binds the port of the tcp services.
        haproxy.close();
    }

    private static ImportedRegistry serve(OurEdge edge, String imported, String file, String setUp) {
        try {
            return edge.serve(imported, file.contains(":443 ssl"));
        } catch (Exception refused) {
            throw new AssertionError(edge + " does not serve " + setUp, refused);
        }
    }

    private static boolean isSentToHttps(HaproxyRequest request, Seen seen) {
        return !request.request().tls()
                && ("https://" + request.request().host() + request.request().path())
                        .equals(seen.details().get("location"));
    }

    private String filled(String kind, String name) {
        return switch (kind) {
            case "http" -> "127.0.0.1:" + network.application(name);
            case "tls" -> "127.0.0.1:" + tlsPorts.get(name);
            case "tcp" -> "" + tcp;
            case "other" -> "" + other;
            case "certificate" -> certificate.toString();
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private String onLoopback(String file) {
        return Pattern.compile("bind [*.0-9]*:(\\d+)")
                .matcher(file)
                .replaceAll(bind -> "bind 127.0.0.1:"
                        + switch (bind.group(1)) {
                            case "80" -> ports.plain();
                            case "443" -> ports.secure();
                            default -> bind.group(1);
                        });
    }

    private List<Seen> ask(EdgePorts at, List<HaproxyRequest> requests) {
        return ask(at, requests, _ -> true);
    }

    /** The responses in the order of the requests; null for those that are not asked. */
    private List<Seen> ask(EdgePorts at, List<HaproxyRequest> requests, IntPredicate asked) {
        Map<String, FleetClient> clients = new HashMap<>();
        List<Seen> responses = IntStream.range(0, requests.size())
                .mapToObj(number -> {
                    HaproxyRequest request = requests.get(number);
                    FleetClient client = clients.computeIfAbsent(request.from(), network::client);
                    return asked.test(number) ? Seen.of(answer(at, client, request), HEADERS) : null;
                })
                .toList();
        clients.values().forEach(FleetClient::close);
        return responses;
    }

    private ClientResponse answer(EdgePorts at, FleetClient client, HaproxyRequest request) {
        return request.tcp() ? EdgePorts.askAt(tcp, client, request.request()) : at.ask(client, request.request());
    }

    @Override
    public void close() {
        haproxy.close();
        traefik.close();
        endsTls.close();
        network.close();
    }
}
