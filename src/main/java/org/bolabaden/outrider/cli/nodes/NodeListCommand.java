package org.bolabaden.outrider.cli.nodes;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collection;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import picocli.CommandLine.Command;

/** {@code outrider node list}: the scripts of helm-free-deploy read its two columns. */
@Command(name = "list", description = "Prints the name and the private address of each node in services.yaml.")
final class NodeListCommand extends JsonOutputBaseCommand {
    @Override
    public Integer call() throws Exception {
        ConfigurationDirectory directory = files();
        Collection<Node> nodes =
                directory.registry(directory.settings()).nodes().values();
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        nodes.forEach(node -> rows.addObject().put("node", node.name().value()).put("address", address(node)));
        return tell(
                rows,
                true,
                terminal -> nodes.forEach(node -> terminal.say("%-24s %s".formatted(node.name(), address(node)))));
    }

    private static String address(Node node) {
        return node.address().orElse(node.name().value());
    }
}
