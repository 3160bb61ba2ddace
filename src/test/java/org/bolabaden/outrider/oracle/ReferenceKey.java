package org.bolabaden.outrider.oracle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;

/**
 * A key of Traefik's dynamic configuration, as the program of a release declares it.
 *
 * @param keys those below it, if it is a section
 */
record ReferenceKey(String name, Type type, List<ReferenceKey> keys) {
    enum Type {
        FLAG,
        NUMBER,
        TEXT,
        LIST,
        MAP,
        SECTION
    }

    private static final Pattern YAML_NAME = Pattern.compile("yaml:\"(\\w+)");
    private static final Map<String, List<ReferenceKey>> MIDDLEWARES = new ConcurrentHashMap<>();

    /** The kinds of HTTP middlewares that the Traefik of that line has. */
    static List<ReferenceKey> middlewares(String line) {
        return MIDDLEWARES.computeIfAbsent(line, _ -> {
            try {
                GoProgram traefik = new GoProgram(NodeTraefik.program(line));
                return keysOf(traefik, traefik.structBeginningWith("AddPrefix", "json:\"addPrefix,omitempty\" toml:"));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    private static List<ReferenceKey> keysOf(GoProgram program, long struct) {
        return program.fields(struct).stream()
                .flatMap(field ->
                        YAML_NAME.matcher(field.tag()).results().map(name -> of(program, name.group(1), field.type())))
                .toList();
    }

    private static ReferenceKey of(GoProgram program, String name, long type) {
        return switch (program.kind(type)) {
            case 1 -> new ReferenceKey(name, Type.FLAG, List.of());
            case 21 -> new ReferenceKey(name, Type.MAP, List.of());
            case 22 -> of(program, name, program.element(type));
            case 23 -> new ReferenceKey(name, Type.LIST, List.of());
            case 24 -> new ReferenceKey(name, Type.TEXT, List.of());
            case 25 -> new ReferenceKey(name, Type.SECTION, keysOf(program, type));
            default -> new ReferenceKey(name, Type.NUMBER, List.of());
        };
    }
}
