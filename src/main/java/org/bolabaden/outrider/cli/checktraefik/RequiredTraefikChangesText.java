package org.bolabaden.outrider.cli.checktraefik;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Says what a Traefik lacks, as lines to copy, in the form in which the user has written the rest. */
record RequiredTraefikChangesText(
        TraefikContainer traefik, StaticConfiguration settings, RequiredTraefikChanges changes) {
    static final String COMPOSE_FILES = "com.docker.compose.project.config_files";

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Traefik runs in the container " + traefik + ", and takes its settings from " + source() + ".");
        if (changes.isEmpty()) {
            lines.add(
                    settings.changed()
                            ? "That file has all required settings, but it has changed since Traefik started: docker restart "
                                    + traefik
                            : "Nothing is missing.");
            return lines;
        }
        section(lines, "First copy Traefik's own files out of its container", changes.before);
        section(lines, (settings.form().isFile() ? "Merge into " : "Add to ") + placeOfSettings(), settingLines(false));
        section(lines, "Change in " + placeOfSettings(), settingLines(true));
        section(
                lines,
                "Remove from " + placeOfSettings(),
                changes.removals.stream()
                        .map(keys -> settings.form().name(settings.spelt(keys)))
                        .toList());
        section(lines, "Add to " + place("volumes"), items("-v ", changes.mounts));
        section(lines, "Add to " + place("ports"), items("-p ", changes.ports));
        lines.addAll(List.of("", lastStep()));
        return lines;
    }

    private String source() {
        boolean ignored =
                traefik.flags().keySet().stream().anyMatch(flag -> flag.matches("(entrypoints|providers|api).*"));
        return switch (settings.form()) {
            case FLAGS -> "its flags";
            case ENVIRONMENT -> "its environment";
            case YAML, TOML -> file() + (ignored ? ", not from its flags or environment" : "");
        };
    }

    private String file() {
        Path file = settings.file().orElseThrow();
        return traefik.onHost(file).map(Path::toString).orElse(file + " of its image");
    }

    private String placeOfSettings() {
        return switch (settings.form()) {
            case FLAGS -> place("command");
            case ENVIRONMENT -> place("environment");
            case YAML, TOML -> file();
        };
    }

    private boolean isOfCompose() {
        return !traefik.label(COMPOSE_FILES).isEmpty();
    }

    private String place(String key) {
        return isOfCompose()
                ? "\"" + key + "\" of the service " + traefik.label("com.docker.compose.service") + " in "
                        + traefik.label(COMPOSE_FILES).split(",", 2)[0]
                : "its docker run";
    }

    private List<String> settingLines(boolean written) {
        List<String> lines = settings.form()
                .lines(changes.settings.stream()
                        .filter(setting -> settings.has(setting.keys()) == written)
                        .map(setting -> new RequiredTraefikSetting(settings.spelt(setting.keys()), setting.value()))
                        .sorted(Comparator.comparing(setting -> String.join(" ", setting.keys())))
                        .toList());
        return settings.form().isFile()
                ? lines
                : items(settings.form() == StaticConfigFormat.FLAGS ? "" : "-e ", lines);
    }

    /**
     * Formats the texts as list items for a Compose file, or as arguments of {@code docker run}, each after
     * {@code option}.
     */
    private List<String> items(String option, List<String> texts) {
        return texts.stream()
                .map(text ->
                        isOfCompose() ? "- " + quoted(text.replace("$", "$$"), "''") : option + quoted(text, "'\\''"))
                .toList();
    }

    /**
     * Puts the text in single quotes if it needs them.
     *
     * @param apostrophe the escape for a single quote within the text
     */
    private static String quoted(String text, String apostrophe) {
        return text.matches("[A-Za-z0-9_=,./:@-]*[A-Za-z0-9/]") ? text : "'" + text.replace("'", apostrophe) + "'";
    }

    private String lastStep() {
        if (settings.form().isFile() && changes.mounts.isEmpty() && changes.ports.isEmpty()) {
            return "Then restart Traefik: docker restart " + traefik;
        }
        return isOfCompose() ? "Then run your usual docker compose up -d." : "Then recreate the container.";
    }

    private static void section(List<String> lines, String heading, List<String> content) {
        if (!content.isEmpty()) {
            lines.addAll(List.of("", heading + ":"));
            content.forEach(line -> lines.add("    " + line));
        }
    }
}
