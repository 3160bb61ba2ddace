package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.OfflinePlan;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.outputs.render.OutputUpdater;
import org.bolabaden.outrider.features.outputs.render.RenderPreview;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider render} updates the proxies' files now, through the sidecar if one is running. It can also show what
 * would be written.
 */
@Command(
        name = "render",
        description = {
            "Writes the proxies' files now, if they pass validation, and reloads the proxies.",
            "If the sidecar is not running, all backends are rendered as healthy."
        })
public final class RenderCommand extends JsonOutputBaseCommand {
    @Option(names = "--dry-run", description = "Print the files, and write nothing")
    private boolean dryRun;

    @Option(
            names = "--diff",
            description = "Print what would change, and write nothing; exit code 1 if something would")
    private boolean diff;

    @Option(
            names = "--overwrite",
            description = "Also replace files that were edited by hand or not written by Outrider; a copy is kept")
    private boolean overwrite;

    @Option(names = "--allow-shrink", description = "Confirm a blocked change, such as removing most services or nodes")
    private boolean allowShrink;

    @Option(
            names = "--force",
            description = "Acts as --overwrite if files were edited by hand, otherwise as --allow-shrink")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        if (dryRun || diff) {
            return preview(terminal);
        }
        SidecarClient sidecar = sidecar();
        ReloadResultPrinter printer = new ReloadResultPrinter(terminal, json(), true);
        String path = "/api/v1/reload?fetch=false&force=" + force + "&overwrite=" + overwrite + "&allow_shrink="
                + allowShrink;
        try {
            return printer.print(
                    ProgressSpinner.during(terminal, "rendering and reloading the proxies", () -> sidecar.reload(path)),
                    sidecar);
        } catch (SidecarClient.NotRunningException notRunning) {
            return printer.print(ProgressSpinner.during(terminal, "rendering, checking and reloading", this::delivery));
        }
    }

    private int preview(Terminal terminal) throws Exception {
        List<RenderPreview> previews = ProgressSpinner.during(terminal, "rendering and checking", () -> {
            OfflinePlan offline = OfflinePlan.load(files());
            offline.shrunk().ifPresent(line -> terminal.remark("warning: " + line));
            return offline.previews();
        });
        boolean differs =
                diff && previews.stream().anyMatch(preview -> !preview.diff().isEmpty());
        int exit = tell(
                RenderPreviewPrinter.json(previews, diff),
                !differs,
                to -> new RenderPreviewPrinter(to, diff).print(previews));
        return previews.stream().allMatch(preview -> preview.errors().isEmpty()) ? exit : BAD_USAGE;
    }

    private OfflinePlan.Delivery delivery() throws Exception {
        OfflinePlan offline = OfflinePlan.load(files());
        boolean shrinks =
                allowShrink || (force && !overwrite && offline.shrunk().isPresent() && !holdsFiles(offline));
        boolean overwrites = overwrite || (force && !shrinks);
        return (shrinks ? offline : offline.requireAccepted())
                .delivery(overwrites ? OutputUpdater.Mode.FORCE : OutputUpdater.Mode.NORMAL);
    }

    private static boolean holdsFiles(OfflinePlan offline) {
        return offline.previews().stream().anyMatch(preview -> preview.held().isPresent());
    }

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
                        .forEach(line ->
                                terminal.print(coloured(TraefikRuleRedactor.of(line)) + System.lineSeparator()));
            } else {
                preview.text().ifPresent(text -> {
                    terminal.remark(terminal.faint(preview.template().output() + " ("
                            + preview.template().input() + "):"));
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
}
