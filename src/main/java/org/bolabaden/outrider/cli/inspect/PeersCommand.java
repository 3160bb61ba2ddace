package org.bolabaden.outrider.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.fleet.PeerJson;
import picocli.CommandLine.Command;

/** {@code outrider peers} lists the sidecars of the other nodes. */
@Command(name = "peers", description = "Lists the sidecars of the other nodes. Exit code 1 if one is unreachable.")
public final class PeersCommand extends JsonOutputBaseCommand {
    @Override
    public Integer call() throws Exception {
        JsonNode response = sidecar().get("/api/v1/peers");
        List<PeerJson.Peer> peers = ApiJsonMapper.list(response, PeerJson.Peer.class);
        return tell(response, peers.stream().allMatch(PeerJson.Peer::up), terminal -> {
            peers.forEach(peer -> print(terminal, peer));
            if (peers.isEmpty()) {
                terminal.say("no peers: add them under 'nodes' in services.yaml, or under 'peers' in watcher.yaml");
            }
        });
    }

    private static void print(Terminal terminal, PeerJson.Peer peer) {
        String state = "%-8s".formatted(peer.state());
        terminal.out()
                .printf(
                        "%-24s %s since %s  %s%n",
                        peer.node(),
                        peer.up() ? terminal.good(state) : terminal.bad(state),
                        peer.since().truncatedTo(ChronoUnit.SECONDS),
                        peer.url());
        notes(peer).forEach(note -> terminal.say("  " + note));
    }

    private static List<String> notes(PeerJson.Peer peer) {
        List<String> notes = new ArrayList<>();
        peer.heardBy().ifPresent(relay -> notes.add("no direct link: its status is relayed through " + relay));
        peer.reason().ifPresent(notes::add);
        if (!peer.inStep().orElse(true)) {
            notes.add(
                    "runs another version of services.yaml: " + peer.registry().orElse("unknown"));
        }
        peer.isolated().ifPresent(why -> notes.add("seems to be isolated: " + why));
        peer.sees().forEach((node, reached) -> {
            if (!reached) {
                notes.add("does not reach the sidecar of " + node);
            }
        });
        peer.notUp().forEach(backend -> notes.add("sees " + backend));
        return notes;
    }
}
