package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.DefaultGatewayReader;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.protocols.DnsProber;
import org.bolabaden.outrider.core.health.probe.protocols.NextProberAction;
import org.bolabaden.outrider.core.health.probe.protocols.Prober;
import org.bolabaden.outrider.fuzz.DnsGrammar;
import org.bolabaden.outrider.fuzz.Fragments;
import org.bolabaden.outrider.fuzz.Grammar;
import org.bolabaden.outrider.fuzz.Hostile;
import org.bolabaden.outrider.fuzz.HttpGrammar;
import org.bolabaden.outrider.fuzz.LinesGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.RespGrammar;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.support.process.ProcessRunner;
import org.bolabaden.outrider.support.tls.PemFiles;

/**
 * What backends answer to their checks: each check as the registry's reader makes it, its responses cut as a network
 * would.
 */
public final class HostileResponses {
    private static final String CHECKS = """
        version: 1
        http:
          http1: {check: {type: http, path: /up, expect: {body: ok, headers: {x-node: "~^node"}}}, backends: [{host: 127.0.0.1, port: 1}]}
          plain: {check: {type: http, path: /up}, backends: [{host: 127.0.0.1, port: 1}]}
          whole: {check: {type: http, path: /up, follow_redirects: true, expect: {body_regex: "(o|ok)+", json: {/a/b: ok, /0: x}}}, backends: [{host: 127.0.0.1, port: 1}]}
          http2: {check: {type: http, path: /up, http_version: "2", expect: {body: ok}}, backends: [{host: 127.0.0.1, port: 1}]}
        tcp:
          text: {port: 1001, check: {type: tcp, send: 'HELO\\r\\n', expect: '220 ok'}, backends: [{host: 127.0.0.1, port: 1}]}
          expression: {port: 1002, check: {type: tcp, expect: '~^(2+0|a*)*b'}, backends: [{host: 127.0.0.1, port: 1}]}
          redis: {port: 1003, check: {type: redis, role: replica, max_lag: 5s, password_file: %s}, backends: [{host: 127.0.0.1, port: 1}]}
          udp: {port: 1004, check: {type: dns, query: example.org., record: TXT, answer: ok}, backends: [{host: 127.0.0.1, port: 1}]}
          dns: {port: 1005, check: {type: dns, query: example.org., record: A, answer: 10.0.0.1, transport: tcp}, backends: [{host: 127.0.0.1, port: 1}]}
          pointer: {port: 1006, check: {type: dns, query: example.org., record: CNAME, answer: a.example.org}, backends: [{host: 127.0.0.1, port: 1}]}
          grpc: {port: 1007, check: {type: grpc, grpc_service: a.B}, backends: [{host: 127.0.0.1, port: 1}]}
        """;
    private static final int MAX_CONNECTIONS = 16;

    private final Map<String, Prober.Source> sources;

    private HostileResponses(Map<String, Prober.Source> sources) {
        this.sources = sources;
    }

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws Exception {
        Path directory = Files.createDirectories(scratch.resolve("probe"));
        HostileResponses responses = new HostileResponses(sources(directory));
        return List.of(
                responses.target("http1", new HttpGrammar()),
                responses.target("plain", new HttpGrammar()),
                responses.target("whole", new HttpGrammar()),
                responses.target("http2", new HostileFrames(false)),
                responses.target("grpc", new HostileFrames(true)),
                responses.target("text", new LinesGrammar(0, " ")),
                responses.target("expression", new LinesGrammar(0, " ")),
                responses.target("redis", new RespGrammar()).keepingSecret(),
                responses.target("udp", new DnsGrammar(false)),
                responses.target("dns", new DnsGrammar(true)),
                responses.target("pointer", new DnsGrammar(false)),
                Target.answering("probe-exec", HostileResponses::command).by(new LinesGrammar(0, " ")),
                Target.refusing("probe-pem", PemFiles.UnreadableException.class, input -> pem(directory, input))
                        .keepingSecret(),
                Target.answering("probe-routes", HostileResponses::routes).by(new LinesGrammar(1, "\t")));
    }

    private static Map<String, Prober.Source> sources(Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), Hostile.SECRET + "\n");
        Files.writeString(directory.resolve("services.yaml"), CHECKS.formatted(password));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        Registry registry = configDirectory.registry(configDirectory.settings());
        ProbeSettings settings = new ProbeSettings(
                16, "outrider/test", () -> null, name -> false, new NodeName("here"), OutboundAddressPolicy.ANY);
        Map<String, Prober.Source> sources = new java.util.HashMap<>();
        registry.backends()
                .forEach(backend -> sources.put(
                        backend.id().service().value(),
                        Objects.requireNonNull(PreparedCheck.of(backend, settings).probers)));
        return sources;
    }

    private Target target(String service, Grammar grammar) {
        Prober.Source source = Objects.requireNonNull(sources.get(service));
        return Target.answering("probe-" + service, input -> talk(source, input, 0))
                .by(grammar);
    }

    private static Reading talk(Prober.Source source, byte[] input, int connections) {
        if (connections > MAX_CONNECTIONS) {
            throw new IllegalStateException("it is sent from place to place without end");
        }
        Prober prober = source.begin();
        NextProberAction action = prober.connected(Instant.EPOCH, ProbeResultDetails.NOTHING);
        if (action instanceof NextProberAction.Prepare prepare) {
            prepare.work().run();
            action = prober.connected(Instant.EPOCH, ProbeResultDetails.NOTHING);
        }
        byte[] response = action instanceof NextProberAction.Say said ? numbered(source, said, input) : input;
        for (ByteBuffer piece : Fragments.of(response)) {
            action = prober.received(piece);
            if (!(action instanceof NextProberAction.Listen || action instanceof NextProberAction.Say)) {
                break;
            }
        }
        if (action instanceof NextProberAction.Listen || action instanceof NextProberAction.Say) {
            action = prober.endOfStream();
        }
        prober.status();
        return switch (action) {
            case NextProberAction.Passed passed -> Reading.taken();
            case NextProberAction.Failed failed ->
                Reading.refused(List.of(failed.reason().toString()));
            case NextProberAction.Reconnect again -> talk(again.next(), input, connections + 1);
            case NextProberAction.Listen listen -> Reading.of(false);
            case NextProberAction.Say say -> Reading.of(false);
            case NextProberAction.Prepare prepare -> throw new IllegalStateException("prepared twice");
        };
    }

    /** With the number of the request, which no foreign answer would guess, in most answers. */
    private static byte[] numbered(Prober.Source source, NextProberAction.Say say, byte[] input) {
        if (!(source instanceof DnsProber.Source) || input.length < 4 || Arrays.hashCode(input) % 8 == 0) {
            return input;
        }
        ByteBuffer request = ByteBuffer.allocate(say.length());
        say.writeTo(request);
        // Over TCP a request begins with its length, which is less than 256.
        int at = request.get(0) == 0 && (request.get(1) & 0xff) == say.length() - 2 ? 2 : 0;
        byte[] response = input.clone();
        response[at] = request.get(at);
        response[at + 1] = request.get(at + 1);
        return response;
    }

    private static Reading command(byte[] input) {
        ProcessRunner.Result ended =
                new ProcessRunner.Result.Ended(input.length % 3, new String(input, StandardCharsets.UTF_8));
        return Reading.of(ExternalCommand.judge(ended).isEmpty())
                .telling(ExternalCommand.firstLine(java.util.List.of(), ended));
    }

    private static Reading pem(Path directory, byte[] input) throws IOException {
        Path file = Files.write(directory.resolve("some.pem"), input);
        PemFiles.cas(file);
        return Reading.taken();
    }

    private static Reading routes(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        boolean any = !DefaultGatewayReader.ofIpv4(text.lines(), true).isEmpty();
        return Reading.of(any | !DefaultGatewayReader.ofIpv6(text.lines()).isEmpty());
    }
}
