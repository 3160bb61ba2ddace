package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.DescribedResponses;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.released.ReleasedProgram;

/** A node's Outrider. By default it discovers, renders Traefik's file, and has no HAProxy. */
public final class NodeOutrider extends Daemon {
    public static final int API_PORT = 9180;

    private final Map<String, String> watcher = new LinkedHashMap<>();
    private List<String> program = Artefact.command();
    private boolean drivesHaproxy;
    private volatile boolean runsThisBuild;

    NodeOutrider(FleetNode node, Fleet fleet) {
        super(node, "outrider");
        watcher.put("node", node.name());
        watcher.put("public", "true");
        watcher.put("source", fleet.servicesFile().toString());
        watcher.put("state_dir", node.directory().resolve("state").toString());
        watcher.put("api", "{listen: '%s:%d'}".formatted(node.privateAddress(), API_PORT));
        watcher.put("peers", "{token_file: %s}".formatted(fleet.peersToken()));
        watcher.put("discovery", "{ca_file: %s}".formatted(fleet.pki().ca()));
        set("templates", "[%s]".formatted(traefikTemplate()));
    }

    /** Sets a top-level key of watcher.yaml to one line of YAML, and writes the file. */
    public NodeOutrider set(String key, String yaml) {
        if (node().isInstalled()) {
            node().installed().watcher().change(tree -> tree.setAll(YamlFile.parse(key + ": " + yaml)));
            return this;
        }
        watcher.put(key, yaml);
        return writeWatcher();
    }

    /** Removes a top-level key of watcher.yaml, and writes the file. */
    public NodeOutrider unset(String key) {
        if (node().isInstalled()) {
            node().installed().watcher().change(tree -> tree.remove(key));
            return this;
        }
        watcher.remove(key);
        return writeWatcher();
    }

    private NodeOutrider writeWatcher() {
        String text = watcher.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue() + "\n")
                .collect(Collectors.joining());
        node().write("etc/watcher.yaml", text);
        return this;
    }

    /**
     * It also renders {@code builtin:haproxy-tcp} and drives the node's HAProxy, which {@link Fleet#start} then starts.
     */
    public NodeOutrider withHaproxy() {
        if (node().isInstalled()) {
            return this;
        }
        NodeHaproxy haproxy = node().haproxy();
        drivesHaproxy = true;
        set("haproxy", "{socket: %s, master_socket: %s}".formatted(haproxy.socket(), haproxy.masterSocket()));
        return set(
                "templates",
                "[%s, {input: 'builtin:haproxy-tcp', output: %s}]".formatted(traefikTemplate(), haproxy.rendered()));
    }

    /** It drives no HAProxy from its next start on, and so has the hop by headers. */
    public NodeOutrider withoutHaproxy() {
        Path output = node().isInstalled() ? Path.of("/etc/traefik/dynamic/bolabaden.yaml") : rendered();
        drivesHaproxy = false;
        return set("templates", "[{input: 'builtin:traefik-http', output: %s}]".formatted(output))
                .unset("haproxy");
    }

    /**
     * Another command than the build under test, such as an earlier release's; for the next start and for {@link #run}.
     */
    public NodeOutrider program(List<String> command) {
        program = List.copyOf(command);
        return this;
    }

    /** The file that it renders for Traefik. */
    public Path rendered() {
        return node().dynamic().resolve(node().isInstalled() ? "bolabaden.yaml" : "outrider.yaml");
    }

    /** Runs a command such as {@code lint} on the node, with the node's configuration; both outputs are in the text. */
    public Pki.Programs.Ended run(String... arguments) {
        try {
            Process process = Artefact.withoutDocker(node().process(command(arguments)))
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            process.onExit().orTimeout(2, TimeUnit.MINUTES).exceptionally(_ -> process.destroyForcibly());
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (isUnderTest()) {
                InternalErrors.check(node().name(), text);
            }
            return new Pki.Programs.Ended(process.onExit().join().exitValue(), text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends a GET request to the API from the node itself, with an installed node's token. The status is 0 while the API does not listen. */
    public ClientResponse get(String path) {
        try (FleetClient local = node().client(node().privateAddress())) {
            ClientRequest request =
                    ClientRequest.of("http://%s:%d%s".formatted(node().privateAddress(), API_PORT, path));
            return local.ask(
                    node(),
                    node().isInstalled()
                            ? request.with(
                                    "Authorization",
                                    "Bearer " + node().installed().statusToken())
                            : request);
        }
    }

    /** Fails if the OpenAPI document does not describe this answer of the API, unless another release runs. */
    ClientResponse checked(ClientRequest request, ClientResponse response) {
        if (runsThisBuild) {
            DescribedResponses.checked(
                    request.method(),
                    request.path(),
                    new Sidecar.Response(response.status(), response.headers().get("content-type"), response.body()));
        }
        return response;
    }

    /** Like {@link #get}, parsed as JSON. Returns an empty object while the API does not listen. */
    public JsonNode json(String path) {
        ClientResponse response = get(path);
        return new Sidecar.Response(response.status(), "", response.status() == 0 ? "{}" : response.body()).json();
    }

    boolean drivesHaproxy() {
        return drivesHaproxy || node().isInstalled();
    }

    private String traefikTemplate() {
        return "{input: 'builtin:traefik-http', output: %s}".formatted(rendered());
    }

    /**
     * The command that {@link #run} runs on the node. On an installed node it runs in a container like Outrider's own.
     */
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        if (node().isInstalled()) {
            return node().installed().commandBeside("outrider", image(), command);
        }
        if (drivesHaproxy) {
            command.addAll(
                    0, List.of("env", "PATH=" + node().haproxy().program().getParent() + ":" + System.getenv("PATH")));
        }
        command.addAll(List.of("--config", node().directory().resolve("etc").toString()));
        return command;
    }

    private Image image() {
        return Image.outrider(program, node().haproxy().program());
    }

    @Override
    boolean isUnderTest() {
        return !ReleasedProgram.isIn(program);
    }

    @Override
    List<String> prepare() {
        runsThisBuild = program.equals(Artefact.command());
        return node().isInstalled()
                ? node().installed().command("outrider", image(), "run")
                : node().withBootId(command("run"));
    }
}
