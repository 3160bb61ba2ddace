package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.outputs.render.RenderPreview;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/** Prints the files that would be written, or their differences from the files on disk. */
record RenderPreviewPrinter(Terminal terminal, boolean diff) {
    void print(List<RenderPreview> previews) {
        previews.forEach(this::print);
        if (previews.isEmpty()) {
            terminal.remark("watcher.yaml has no templates: there is nothing to render");
        }
    }

    private void print(RenderPreview preview) {
        preview.errors().forEach(error -> terminal.remark(terminal.bad(error)));
        preview.held().ifPresent(reason -> terminal.remark("warning: " + reason));
        if (diff) {
            preview.diff()
                    .lines()
                    .forEach(line -> terminal.print(coloured(TraefikRuleRedactor.of(line)) + System.lineSeparator()));
        } else {
            preview.text().ifPresent(text -> {
                terminal.remark(terminal.faint(
                        preview.template().output() + " (" + preview.template().input() + "):"));
                terminal.print(text);
            });
        }
        terminal.out().flush();
    }

    private static String shown(String file) {
        return Stream.of(file.split("\n", -1)).map(TraefikRuleRedactor::of).collect(Collectors.joining("\n"));
    }

    private String coloured(String line) {
        if (line.startsWith("+++") || line.startsWith("---")) {
            return terminal.strong(line);
        }
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> terminal.good(line);
            case '-' -> terminal.bad(line);
            case '@' -> terminal.faint(line);
            default -> line;
        };
    }

    static ArrayNode json(List<RenderPreview> previews, boolean diff) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (RenderPreview preview : previews) {
            ObjectNode node = list.addObject()
                    .put("output", preview.template().output().toString())
                    .put("template", preview.template().input())
                    .put("differs", !preview.diff().isEmpty());
            preview.text().ifPresent(text -> node.put("text", diff ? shown(text) : text));
            preview.errors().forEach(node.putArray("problems")::add);
            preview.held().ifPresent(reason -> node.put("held", reason));
        }
        return list;
    }
}
