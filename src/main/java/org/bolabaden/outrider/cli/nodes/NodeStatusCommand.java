package org.bolabaden.outrider.cli.nodes;

import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.features.fleet.PeerJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Tells the scripts of helm-free-deploy what this node's sidecar knows of another node, as lines of {@code KEY=value}.
 */
@Command(name = "state", hidden = true, description = "Prints whether a node is reachable, and why it is drained.")
final class NodeStatusCommand extends BaseCommand {
    @Parameters(paramLabel = "NODE")
    private String name = "";

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        Terminal terminal = terminal();
        boolean heard = sidecar.list("/api/v1/peers", PeerJson.Peer.class).stream()
                .anyMatch(peer -> peer.node().equalsIgnoreCase(name) && peer.up());
        terminal.say("HEARD=" + (heard ? "yes" : "no"));
        sidecar.list("/api/v1/drains", DrainsJson.Drain.class).stream()
                .filter(drain -> drain.kind().equals("node") && drain.target().equalsIgnoreCase(name))
                .forEach(drain -> terminal.say("DRAINED=" + drain.reason().orElse("")));
        terminal.out().flush();
        return FINE;
    }
}
