package org.bolabaden.outrider.cli.nodes;

import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.NodeEntriesYamlEditor;
import org.bolabaden.outrider.cli.edit.RegistryEdit;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.running.MassRemovalGuard;
import org.bolabaden.outrider.core.config.values.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The step of {@code outrider node remove} that takes the node out of the registry. A second run changes nothing. */
@Command(
        name = "erase",
        hidden = true,
        description = {
            "Takes a node and its backends out of services.yaml and the files that it includes.",
            "Exit code 1 if this removes so many backends that the change needs confirmation."
        })
final class RegistryEraseNodeCommand extends BaseCommand {
    @Parameters(paramLabel = "NODE")
    private String name = "";

    @Option(names = "--dry-run", description = "Only check whether the files can be edited that way")
    private boolean dryRun;

    @Override
    public Integer call() throws Exception {
        RegistryEdit edit = new RegistryEdit(files());
        Node node = edit.before().nodes().get(new NodeName(name));
        if (node == null) {
            return FINE;
        }
        NodeEntriesYamlEditor lines = new NodeEntriesYamlEditor(name, node.address());
        edit.change((file, text) -> lines.erasedFrom(text));
        Registry after = edit.after();
        if (after.nodes().containsKey(node.name())) {
            throw new IllegalArgumentException(
                    name + " is the only node in its file; take it out of that file by hand");
        }
        if (dryRun) {
            return FINE;
        }
        edit.write();
        edit.texts()
                .forEach((file, text) -> lines.servicesIn(text)
                        .forEach(service -> terminal()
                                .remark("warning: " + file + ": " + service + " has backends only on " + name
                                        + "; add a backend on another node, or delete the service")));
        return MassRemovalGuard.suspect(edit.before(), after).isPresent() ? UNHEALTHY : FINE;
    }
}
