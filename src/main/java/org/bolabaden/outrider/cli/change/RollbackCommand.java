package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.LoadedConfiguration;
import org.bolabaden.outrider.cli.offline.OfflinePlan;
import org.bolabaden.outrider.cli.offline.SidecarHaproxySocketLookup;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.running.RollbackPinnedRegistry;
import org.bolabaden.outrider.core.config.running.SavedRegistry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.features.outputs.render.OutputUpdater;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code outrider rollback} serves an earlier registry until services.yaml changes, through the sidecar if one is
 * running. The user's files are not changed, because they may be shared with other nodes.
 */
@Command(
        name = "rollback",
        description = {
            "Rolls back to an earlier services.yaml on this node, until services.yaml changes.",
            "The file itself is not changed."
        })
public final class RollbackCommand extends JsonOutputBaseCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many steps back (default: ${DEFAULT-VALUE})")
    private int steps = 1;

    @Option(names = "--list", description = "List the earlier versions of services.yaml, and change nothing")
    private boolean list;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        ConfigurationDirectory directory = SidecarHaproxySocketLookup.addedTo(files());
        NodeSettings settings = directory.settings();
        RegistryHistory history = new RegistryHistory(
                directory,
                settings.stateDir(),
                event -> terminal.remark(event.reason().orElse(event.name())));
        if (list) {
            return list(history.generations());
        }
        SavedRegistry target = history.rollback(steps, settings);

        // After a rollback the registry is meant to differ from services.yaml, so the command fails only if an
        // output did not take effect.
        ReloadResultPrinter printer = new ReloadResultPrinter(terminal, json(), false);
        try {
            SidecarClient sidecar = new SidecarClient(settings);
            StatusJson.Reloaded reloaded = ProgressSpinner.during(
                    terminal, "the sidecar reloads", () -> sidecar.reload("/api/v1/reload?fetch=false"));
            if (!reloaded.registry().version().equals(target.version())) {
                throw new IOException(
                        "the rollback to " + target.version() + " is saved, but the sidecar serves services.yaml "
                                + reloaded.registry().version() + ": see 'outrider status'");
            }
            announce(target, settings);
            return printer.print(reloaded, sidecar);
        } catch (SidecarClient.NotRunningException notRunning) {
            Registry pinned = history.pinned(settings)
                    .map(RollbackPinnedRegistry::lastGood)
                    .orElseThrow(() ->
                            new IllegalStateException("the version chosen for the rollback is no longer in state_dir"))
                    .registry();
            OfflinePlan offline = OfflinePlan.of(new LoadedConfiguration(settings, pinned));
            announce(target, settings);
            return printer.print(ProgressSpinner.during(
                    terminal, "rendering, checking and reloading", () -> offline.delivery(OutputUpdater.Mode.NORMAL)));
        }
    }

    private void announce(SavedRegistry target, NodeSettings settings) {
        if (!json()) {
            terminal()
                    .say("serving services.yaml " + target + " until services.yaml changes, on " + settings.node()
                            + " only and also after a restart");
        }
    }

    private int list(List<SavedRegistry> saved) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        saved.forEach(one -> rows.addObject()
                .put("number", one.number())
                .put("version", one.version())
                .put("since", one.since().toString())
                .put("current", one.current())
                .put("pinned", one.pinned()));
        return tell(
                rows,
                true,
                terminal -> saved.forEach(one -> {
                    String row = (one.current() ? "→ " : "  ") + one + (one.pinned() ? "  (selected by rollback)" : "");
                    terminal.say(one.current() ? terminal.strong(row) : row);
                }));
    }
}
