package org.bolabaden.outrider.cli.importing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.support.process.FreePorts;

/** Sends the same requests to an original on Traefik, and to its import on both of Outrider's edges. */
final class TraefikComparison implements AutoCloseable {
    /** The address that the lists of the originals let in. */
    static final String OFFICE = "127.0.0.2";

    private static final String STRANGER = "127.0.0.3";
    private static final String STREAM = ":5000";
    private static final List<String> HEADERS = List.of(
            "x-role",
            "x-auth-role",
            "remote-user",
            "authorization",
            "x-frame-options",
            "strict-transport-security",
            "x-robots-tag");

    private record Probe(String from, ClientRequest request) {}

    private final Path directory;
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final int loginServer = network.serve(new AuthServer());
    private final OurHaproxy haproxy;
    private final OurTraefik traefik;
    private final Map<JsonNode, OriginalTraefik> originals = new HashMap<>();

    TraefikComparison(Path directory) throws IOException {
        this.directory = directory;
        haproxy = new OurHaproxy(directory.resolve("haproxy"));
        traefik = new OurTraefik(directory.resolve("traefik"));
    }

    /** Adds a judgement for each request on each edge, and returns what was imported. */
    String compare(TraefikOriginal written, Judgements judgements) throws Exception {
        TraefikOriginal original = written.on(network, loginServer);
        if (!originals.containsKey(original.settings())) {
            originals.put(original.settings(), new OriginalTraefik(directory, original.settings()));
        }
        OriginalTraefik real = originals.get(original.settings());
        real.serve(original);
        // The user is told to choose the ports of tcp services.
        String text = Pattern.compile("(?m)^    port: \\d+$")
                .matcher(original.imported())
                .replaceAll(_ -> "    port: " + FreePorts.next());
        String shown = original + "\n# imported\n" + text;
        List<Probe> probes = probes(original, real);
        Map<Probe, ClientResponse> before = ask(new EdgePorts(real.port(":80"), real.port(":443")), probes);
        Map<String, String> routers = real.routers(probes.stream()
                .filter(probe -> before.get(probe).status() > 0)
                .map(TraefikComparison::id)
                .toList());
        keepMiddlewares(original);
        for (OurEdge edge : List.of(haproxy, traefik)) {
            TraefikComments comments = new TraefikComments(original, edge.serve(text, real.port(":443") > 0));
            ask(edge.ports(), probes).forEach((probe, response) -> {
                Seen now = Seen.of(response, HEADERS);
                // A refusal at once is as good as a redirect to HTTPS and a refusal there.
                Probe judged = now.kind() == Seen.Kind.REFUSED
                                && TraefikComments.isUpgrade(probe.request, Seen.of(before.get(probe), HEADERS))
                        ? secure(probe)
                        : probe;
                Seen then = Seen.of(before.get(judged), HEADERS);
                String router = routers.getOrDefault(id(judged), "");
                boolean said = Judgement.of(then, now, false) == Judgement.SILENT
                        && comments.say(judged.request, router, then, now);
                judgements.add(shown, probe + " on " + edge + ", router " + router, then, now, said);
            });
        }
        compareStream(real, text, shown, judgements);
        return text;
    }

    /** The import keeps some middlewares by name, and tells the user to keep their file. */
    private void keepMiddlewares(TraefikOriginal original) {
        JsonNode middlewares = original.tree("dynamic.yml").at("/http/middlewares");
        traefik.process().write("own.yaml", middlewares.isEmpty() ? "" : "http: {middlewares: " + middlewares + "}");
    }

    private void compareStream(OriginalTraefik real, String text, String shown, Judgements judgements) {
        Matcher service = Pattern.compile("entry point stream.*\n((?:    .*\n)*?)    port: (\\d+)")
                .matcher(text);
        while (service.find()) {
            for (String from : List.of(OFFICE, STRANGER)) {
                try (FleetClient client = network.client(from)) {
                    ClientRequest request = ClientRequest.of("http://stream.example.org/");
                    judgements.add(
                            shown,
                            "TCP from " + from,
                            Seen.of(EdgePorts.askAt(real.port(STREAM), client, request), List.of()),
                            Seen.of(EdgePorts.askAt(Integer.parseInt(service.group(2)), client, request), List.of()),
                            closed(text, service.end()));
                }
            }
        }
    }

    private static boolean closed(String text, int from) {
        return text.substring(from, text.indexOf("    backends", from)).contains("0.0.0.0/32");
    }

    /**
     * Every host with every path that a rule names, and their neighbours: by a stranger, with a login, and from the
     * office.
     */
    private static List<Probe> probes(TraefikOriginal original, OriginalTraefik real) {
        List<String> hosts = new ArrayList<>(original.named("[a-z0-9.-]+\\.[a-z]+"));
        hosts.add("other.example.org");
        if (!original.named("[^`]*[+][^`]*").isEmpty()) {
            hosts.addAll(List.of("pr-7.example.org", "pr-x.example.org", "a.b.example.org"));
        }
        List<String> paths = Stream.concat(
                        Stream.of("/", "/page.php"),
                        original.named("/[a-z0-9/._-]+").stream()
                                .map(path -> path.replaceFirst("/$", ""))
                                .flatMap(path -> Stream.of(path, path + "/", path + "/x", path + ".php")))
                .distinct()
                .toList();
        List<Probe> probes = new ArrayList<>();
        for (String scheme : real.port(":443") > 0 ? List.of("https", "http") : List.of("http")) {
            hosts.forEach(host -> paths.forEach(path -> {
                ClientRequest request = ClientRequest.of(scheme + "://" + host + path);
                probes.add(new Probe(STRANGER, request.with("X-Role", "boss").with("X-Auth-Role", "boss")));
                probes.add(new Probe(STRANGER, request.loggedIn()));
                probes.add(new Probe(OFFICE, request.with("X-Forwarded-For", STRANGER)));
                if (!original.named("POST").isEmpty()) {
                    probes.add(new Probe(STRANGER, request.by("POST").with("Content-Length", "0")));
                }
            }));
        }
        return probes;
    }

    private static Probe secure(Probe plain) {
        ClientRequest request = plain.request;
        return new Probe(
                plain.from,
                new ClientRequest(request.method(), true, request.host(), 443, request.path(), request.headers()));
    }

    private static String id(Probe probe) {
        return probe.toString();
    }

    private Map<Probe, ClientResponse> ask(EdgePorts ports, List<Probe> probes) {
        Map<Probe, ClientResponse> responses = new LinkedHashMap<>();
        try (FleetClient stranger = network.client(STRANGER);
                FleetClient office = network.client(OFFICE)) {
            probes.forEach(probe -> responses.put(
                    probe,
                    ports.ask(
                            probe.from.equals(OFFICE) ? office : stranger,
                            probe.request.with(OriginalTraefik.PROBE, id(probe)))));
        }
        return responses;
    }

    @Override
    public void close() {
        originals.values().forEach(OriginalTraefik::close);
        haproxy.close();
        traefik.close();
        network.close();
    }
}
