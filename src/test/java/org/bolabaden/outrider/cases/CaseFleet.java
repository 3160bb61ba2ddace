package org.bolabaden.outrider.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.outputs.render.engine.RenderLimits;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/** Plays the steps of a case on all its nodes, and collects what node1 then writes and says. */
final class CaseFleet {
    private static final NodeName SHOWN = new NodeName("node1");
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final int ROUNDS_OF_A_STEP = 12;
    // The usual limit of a rendering is by the machine's clock, which must not decide a case.
    private static final Renderer RENDERER =
            new Renderer(new RenderLimits(RenderLimits.DEFAULT.bytes(), Duration.ofHours(1)));

    private final CaseFolder folder;
    private final CaseFacts facts = new CaseFacts();
    private final Map<NodeName, CaseNode> nodes = new TreeMap<>();
    private Instant now = Instant.parse("2030-01-01T12:00:00Z");

    CaseFleet(CaseFolder folder) throws IOException, ConfigurationException {
        this.folder = folder;
        for (NodeName name : folder.configuration(SHOWN, now).registry().nodes().keySet()) {
            nodes.put(name, new CaseNode(name, folder, facts, now));
        }
    }

    /** Returns the texts of the files that belong into {@code expected}, by their names. */
    Map<String, String> play() throws IOException, TemplateException {
        for (JsonNode step : folder.list("facts.yaml")) {
            step.forEachEntry((kind, value) -> facts.take(kind, new TraefikConfigTree(value), now));
            for (int round = 0; round < ROUNDS_OF_A_STEP; round++) {
                playRound();
            }
        }
        CaseNode shown = nodes.get(SHOWN);
        Map<String, String> texts = proxyFiles(shown);
        texts.put("verdict.txt", new CaseOverview(shown, nodes.values(), facts, now).text(loadedByTraefik(texts)));
        return texts;
    }

    /** Returns what each node's templates get after {@link #play}. */
    List<TemplateModel> models() {
        return nodes.values().stream()
                .filter(node -> !facts.dead.containsKey(node.name))
                .map(node -> node.model(
                        node.routing().running().settings().templates().getFirst()))
                .toList();
    }

    private void playRound() throws IOException {
        now = now.plus(ROUND);
        for (CaseNode node : nodes.values()) {
            if (!facts.dead.containsKey(node.name)) {
                node.turn(nodes.values().stream().filter(peer -> peer != node).toList(), now);
            }
        }
    }

    private static Map<String, String> proxyFiles(CaseNode node) throws TemplateException {
        Map<String, String> texts = new TreeMap<>();
        for (NodeSettings.Template template :
                node.routing().running().settings().templates()) {
            texts.put(
                    template.output().getFileName().toString(),
                    RENDERER.render(template.input(), node.model(template)));
        }
        node.passedRouters().ifPresent(routers -> texts.put(routers.file().fileName(), routers.text()));
        return texts;
    }

    private static TraefikConfig loadedByTraefik(Map<String, String> texts) {
        return texts.entrySet().stream()
                .filter(file -> file.getKey().endsWith(".yaml"))
                .map(file -> FileConfigParser.read(file.getKey(), file.getValue()))
                .reduce(TraefikConfig.EMPTY, TraefikConfig::with);
    }
}
