package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.LogPipeline.Step;

/**
 * A Telegraf that follows log files and sends their lines by Loki's push protocol. Its settings are a translation of a
 * shipped pipeline, stage by stage. A stage without a translation fails the test.
 */
public final class Telegraf implements AutoCloseable {
    private final Process process;

    /** Follows each job's file from its beginning. */
    public Telegraf(LogPipeline pipeline, Map<String, Path> jobs, String receiver, Path directory) throws IOException {
        StringBuilder settings = new StringBuilder("""
                [agent]
                omit_hostname = true
                flush_interval = "1s"
                skip_processors_after_aggregators = true
                [[outputs.loki]]
                domain = "%s"
                timeout = "60s"
                metric_name_label = ""
                fieldinclude = ["line"]
                taginclude = %s
                """.formatted(
                        receiver, array(only("label_keep", pipeline.steps()).list("values"))));
        settings.append("[global_tags]\n");
        only("static_labels", pipeline.steps())
                .map("values")
                .forEach((label, value) -> settings.append("%s = '%s'%n".formatted(label, value)));
        jobs.forEach((job, file) -> {
            settings.append(input(job, file));
            List<Step> stages = stagesOf(job, pipeline);
            stages.forEach(stage -> settings.append(processor(job, stage, stages)));
        });
        Path file = Files.writeString(directory.resolve("telegraf.conf"), settings);
        process = start(directory, "telegraf", "--config", file.toString());
    }

    /** Starts a program that {@code .ci/log-shipper} has built. Its output goes to a file in that directory. */
    static Process start(Path directory, String name, String... options) throws IOException {
        Path program = Debian.cache().resolve("log-shipper").resolve(name);
        assertThat(program).as("run .ci/log-shipper").isExecutable();
        ProcessBuilder builder = new ProcessBuilder(program.toString());
        builder.command().addAll(List.of(options));
        return builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
    }

    private static List<Step> stagesOf(String job, LogPipeline pipeline) {
        return only(
                        "match",
                        pipeline.steps().stream()
                                .filter(step -> "{job=\"%s\"}".formatted(job).equals(step.text("selector")))
                                .toList())
                .nested();
    }

    private static String input(String job, Path file) {
        return """
                [[inputs.tail]]
                name_override = "%1$s"
                files = ['%2$s']
                initial_read_offset = "beginning"
                watch_method = "poll"
                data_format = "value"
                data_type = "string"
                value_field_name = "line"
                tags = {job = "%1$s"}
                """.formatted(job, file);
    }

    /** Values that a stage extracts become fields, and the stage {@code labels} makes tags of them. */
    private static String processor(String job, Step stage, List<Step> stages) {
        String text = switch (stage.kind()) {
            case "json" -> json(stage, only("timestamp", stages));
            // Telegraf's parser of JSON sets the time too.
            case "timestamp" -> "";
            case "regex" -> """
                    [[processors.regex]]
                    fields = [{key = "line", pattern = '%s'}]
                    """.formatted(stage.text("expression"));
            case "template" -> template(stage);
            case "labels" -> """
                    [[processors.converter]]
                    fields = {tag = %s}
                    """.formatted(array(unrenamed(stage.map("values"))));
            default -> throw new AssertionError("no translation for " + stage);
        };
        // Without an order, Telegraf runs all processors of one kind together.
        return text.isEmpty() ? "" : text + "namepass = ['%s']%norder = %d%n".formatted(job, stages.indexOf(stage) + 1);
    }

    private static String json(Step json, Step timestamp) {
        List<String> fields = unrenamed(json.map("expressions"));
        assertThat(fields).contains(timestamp.text("source"));
        return """
                [[processors.parser]]
                parse_fields = ["line"]
                merge = "override-with-timestamp"
                data_format = "json"
                json_string_fields = %s
                json_time_key = "%s"
                json_time_format = "%s"
                """.formatted(array(fields), timestamp.text("source"), timestamp.text("format"));
    }

    private static String template(Step stage) {
        return switch (stage.text("template")) {
            case "{{ ToLower .Value }}" -> """
                    [[processors.strings]]
                    lowercase = [{field = "%s"}]
                    """.formatted(stage.text("source"));
            case "{{ if .class }}{{ .class }}xx{{ end }}" -> """
                    [[processors.regex]]
                    fields = [{key = "class", pattern = '(.+)', replacement = '${1}xx', result_key = "%s"}]
                    """.formatted(stage.text("source"));
            default -> throw new AssertionError("no translation for " + stage);
        };
    }

    private static List<String> unrenamed(Map<String, String> names) {
        assertThat(names)
                .as("no translation for a value that is renamed")
                .allSatisfy((name, source) -> assertThat(source).isEqualTo(name));
        return List.copyOf(names.keySet());
    }

    private static Step only(String kind, List<Step> stages) {
        List<Step> found =
                stages.stream().filter(stage -> stage.kind().equals(kind)).toList();
        assertThat(found).as("stages of the kind " + kind).hasSize(1);
        return found.getFirst();
    }

    private static String array(List<String> names) {
        return names.stream().collect(Collectors.joining("', '", "['", "']"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
