package org.bolabaden.outrider.core.health.drain;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** Who is to be drained: as somebody names it, and as it is kept. */
public final class HostileDrains {
    private HostileDrains() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws Exception {
        Path directory = Files.createDirectories(scratch.resolve("drain"));
        Files.copy(
                Path.of("src/test/resources/registry/good/services-design.yaml"), directory.resolve("services.yaml"));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        Registry registry = configDirectory.registry(configDirectory.settings());
        return List.of(
                Target.refusing("drains-file", IOException.class, input -> {
                            Files.write(DrainFile.in(directory).path(), input);
                            LocalDrains own = DrainFile.in(directory).read(new NodeName("here"));
                            return Reading.of(!own.drains().all().isEmpty());
                        })
                        .by(new JsonGrammar()),
                Target.answering("drain-target", input -> find(registry, new String(input, StandardCharsets.UTF_8))));
    }

    private static Reading find(Registry registry, String text) {
        return switch (new DrainTargetParser(registry, Optional.empty()).find(text, Drains.NONE)) {
            case DrainTargetParser.Found found ->
                Reading.taken().telling(found.target().toString());
            case DrainTargetParser.Unknown unknown -> Reading.refused(List.of(unknown.message()));
            case DrainTargetParser.Ambiguous ambiguous -> Reading.refused(List.of(ambiguous.message()));
        };
    }
}
