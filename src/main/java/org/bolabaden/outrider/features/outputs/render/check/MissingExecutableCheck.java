package org.bolabaden.outrider.features.outputs.render.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;

/** Finds {@code validate} and {@code reload} commands whose program is not on this machine, before they are needed. */
public final class MissingExecutableCheck {
    private static final Pattern SEPARATOR = Pattern.compile(":");

    private MissingExecutableCheck() {}

    /**
     * Returns one line for each missing program that is needed.
     *
     * @param path the directories of programs, as in the variable {@code PATH}
     */
    public static List<String> of(List<Template> templates, String path) {
        List<String> lines = new ArrayList<>();
        for (Template template : templates) {
            check("validate", template, template.validate(), path).ifPresent(lines::add);
            if (ProxyKind.of(template) != ProxyKind.TRAEFIK) {
                check("reload", template, template.reload(), path).ifPresent(lines::add);
            }
        }
        return List.copyOf(lines);
    }

    /**
     * Returns one line for each reload command of a file for Traefik that is sure to fail. Such a file is served
     * anyway.
     */
    public static List<String> ofTraefik(List<Template> templates, String path) {
        return templates.stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK
                        && !template.reload().isEmpty())
                .filter(template -> !isHere(template.reload().getFirst(), path))
                .map(template -> "the reload program of " + template.output() + " is not on this machine: '"
                        + program(template.reload())
                        + "'; Traefik watches its files by itself, so delete templates[].reload")
                .toList();
    }

    private static Optional<String> check(String key, Template template, List<String> command, String path) {
        return command.isEmpty() || isHere(command.getFirst(), path)
                ? Optional.empty()
                : Optional.of("the " + key + " program of " + template.output() + " is not on this machine: '"
                        + program(command) + "'; install it or correct templates[]." + key);
    }

    /**
     * Returns a command's program for a message, cut at the first space: a user who wrote the whole command as one word
     * may have a password in it.
     */
    public static String program(List<String> command) {
        return command.getFirst().strip().replaceFirst("\\s.*", " …");
    }

    private static boolean isHere(String program, String path) {
        if (program.contains("/")) {
            return Files.isExecutable(Path.of(program));
        }
        return SEPARATOR
                .splitAsStream(path)
                .filter(directory -> !directory.isEmpty())
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
