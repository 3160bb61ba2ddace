package org.bolabaden.outrider.features.fleet.traefik;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleException;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.traefik.NestedRouterFlattener;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigurationCheck;
import org.bolabaden.outrider.fuzz.LinesGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.fuzz.YamlGrammar;

/** What Traefik tells of itself, and what others put beside our files for it. */
public final class HostileTraefik {
    private HostileTraefik() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws Exception {
        Path directory = Files.createDirectories(scratch.resolve("traefik"));
        Path beside = Files.createDirectories(directory.resolve("beside"));
        Template template = Templates.of("builtin:traefik-http", directory.resolve("ours.yaml"));
        Template other = Templates.of("builtin:traefik-http", beside.resolve("ours.yaml"));
        String plain = Files.readString(Path.of("src/test/resources/corpus/traefik-file/plain.yaml"));
        return List.of(
                Target.answering(
                                "traefik-metrics",
                                input -> Reading.of(
                                        !TraefikServiceCounters.read(TraefikServiceCountersTest.page(text(input)))
                                                .services()
                                                .isEmpty()))
                        .by(new LinesGrammar(0, "\"")),
                Target.answering(
                                "traefik-file",
                                input -> judged(new CandidateOutput(template, template.output(), text(input))))
                        .by(new YamlGrammar()),
                Target.refusing("traefik-rule", RuleException.class, input -> rule(text(input))),
                Target.answering("traefik-yaml", input -> planned(FileConfigParser.read("a.yaml", text(input))))
                        .by(new YamlGrammar()),
                Target.answering("traefik-toml", input -> planned(FileConfigParser.read("a.toml", text(input))))
                        .by(new LinesGrammar(0, "\"")),
                Target.answering("traefik-labels", input -> planned(LabelConfigParser.read(labels(text(input)))))
                        .by(new LinesGrammar(0, "=")),
                Target.answering("traefik-sibling", input -> {
                            Files.write(beside.resolve("theirs.yml"), input);
                            return judged(new CandidateOutput(other, other.output(), plain));
                        })
                        .by(new YamlGrammar()));
    }

    private static Reading rule(String text) {
        var _ = Rule.fault(text, Protocol.HTTP);
        var _ = Rule.readOrGuess(text).reachOfAnyHost();
        for (Rule.Syntax syntax : List.of(Rule.Syntax.V3, Rule.Syntax.V2)) {
            Rule rule = Rule.read(text, syntax);
            rule.hosts().stream()
                    .limit(3)
                    .forEach(host ->
                            Rule.asWritten(rule.restrictedTo(host).text()).examplePath(host));
            HostPatterns.in(rule).stream()
                    .limit(3)
                    .forEach(pattern -> Rule.asWritten(
                            HostPatterns.restricted(rule, pattern).orElseThrow().text()));
        }
        return Reading.taken();
    }

    private static Map<String, String> labels(String text) {
        return text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> second));
    }

    private static Reading planned(TraefikConfig config) {
        config.http().services().values().forEach(ConfigElement::unknownKeys);
        return Reading.of(
                !NestedRouterFlattener.of(config, NodeSettings.Traefik.DEFAULT).isEmpty()
                        && config.unreadableFiles().isEmpty());
    }

    private static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    private static Reading judged(CandidateOutput candidate) {
        List<String> errors = new DynamicConfigurationCheck().errors(List.of(candidate));
        return errors.isEmpty() ? Reading.taken() : Reading.refused(errors);
    }
}
