package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.NodeAddressEdit;
import org.bolabaden.outrider.cli.edit.NodeEntriesYamlEditor;
import org.bolabaden.outrider.cli.edit.RegistryEdit;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.values.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The step of {@code outrider node add} that writes the node into the registry. A second run changes nothing. */
@Command(name = "enter", hidden = true, description = "Writes a node into services.yaml or a file that it includes.")
final class RegistryAddNodeCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NODE")
    private String name = "";

    @Parameters(index = "1", paramLabel = "ADDRESS")
    private String address = "";

    @Option(names = "--redis", description = "Add its Redis and its Sentinel to redis-main")
    private boolean redis;

    @Option(names = "--move", description = "If services.yaml has the node at another address, change that address")
    private boolean move;

    @Override
    public Integer call() throws Exception {
        Node node = new Node(new NodeName(name), Optional.of(address), List.of());
        NodeEntriesYamlEditor lines = new NodeEntriesYamlEditor(name, node.address());
        RegistryEdit edit = new RegistryEdit(files());
        Node present = edit.before().nodes().get(node.name());
        if (move && present != null && present.address().isPresent()) {
            NodeAddressEdit change = new NodeAddressEdit(present.address().get(), address);
            edit.change((file, text) -> change.in(text));
        }
        if (present == null) {
            String listing = edit.texts().entrySet().stream()
                    .filter(file -> NodeEntriesYamlEditor.listsNodes(file.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "services.yaml names no node; add this node under nodes: in services.yaml first"));
            edit.change((file, text) -> file.equals(listing) ? lines.amongNodes(text) : text);
        }
        if (redis) {
            edit.change((file, text) -> lines.withRedis(text));
        }
        Node written = edit.after().nodes().get(node.name());
        if (written == null || !written.address().equals(node.address())) {
            throw new IllegalArgumentException("services.yaml does not give " + name + " the address " + address
                    + "; correct that under nodes: in services.yaml");
        }
        edit.write();
        return FINE;
    }
}
