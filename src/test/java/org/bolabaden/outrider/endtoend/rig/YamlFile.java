package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * A file of the installer's that its owner edits. Each edit is one step for readers, and keeps the file's owner and
 * mode.
 */
public record YamlFile(Path path) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public String text() {
        try {
            return Files.readString(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Changes the text. The other edits write the file anew, without its comments. */
    public YamlFile edit(UnaryOperator<String> change) {
        try {
            Path next = path.resolveSibling("." + path.getFileName() + ".next");
            Files.copy(path, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(next, change.apply(text()));
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
            return this;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Adds those keys at any depth. A value that is no mapping replaces the present one. */
    public YamlFile add(String yaml) {
        return change(tree -> merge(tree, parse(yaml)));
    }

    public YamlFile change(Consumer<ObjectNode> change) {
        return edit(text -> {
            ObjectNode tree = parse(text);
            change.accept(tree);
            return dump(tree);
        });
    }

    static void merge(ObjectNode into, JsonNode more) {
        for (Map.Entry<String, JsonNode> key : more.properties()) {
            if (into.get(key.getKey()) instanceof ObjectNode present
                    && key.getValue().isObject()) {
                merge(present, key.getValue());
            } else {
                into.set(key.getKey(), key.getValue());
            }
        }
    }

    public static ObjectNode parse(String text) {
        return tree(new Load(LoadSettings.builder().build()).loadFromString(text));
    }

    static <T extends JsonNode> T tree(Object value) {
        return JSON.valueToTree(value);
    }

    static String dump(JsonNode tree) {
        return new Dump(DumpSettings.builder()
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .build())
                .dumpToString(JSON.convertValue(tree, Map.class));
    }
}
