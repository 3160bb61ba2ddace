package org.bolabaden.outrider.cli.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.report.api.json.OverviewJson;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists this node's faults, so that {@code outrider apply} can tell whether a change has added one. */
@Command(
        name = "faults",
        hidden = true,
        description = "Prints the key, description and start of each fault of this node.")
final class ListNodeFaultsCommand extends BaseCommand {
    private static final Duration MAX_PROBING = Duration.ofSeconds(20);
    // These warnings come from a node's own files. Others, such as drift, are expected while only some nodes have a
    // change.
    private static final Set<CauseKind> OF_OWN_FILES = Set.of(
            CauseKind.NAME,
            CauseKind.FRONT_DOOR,
            CauseKind.LISTEN,
            CauseKind.PART,
            CauseKind.RELOAD,
            CauseKind.ROUTERS);

    @Option(names = "--probe", description = "Probe the sites first")
    private boolean probe;

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        if (probe) {
            probeSites(sidecar);
        }
        Terminal terminal = terminal();
        for (Cause cause : sidecar.get("/api/v1/overview", OverviewJson.class).causes()) {
            keysOf(cause)
                    .forEach(key -> terminal.out()
                            .println(key + "\t" + cause.title() + ": " + cause.why() + "\t"
                                    + cause.since().getEpochSecond()));
        }
        terminal.out().flush();
        return FINE;
    }

    /** A service that was down before is no new fault, whichever cause explains it now. */
    private static Stream<String> keysOf(Cause cause) {
        if (!cause.down().isEmpty()) {
            return cause.down().stream();
        }
        CauseKind kind = cause.kind();
        boolean serious = cause.condition() == Condition.DOWN
                || kind.degrades()
                || kind.failsClients()
                || OF_OWN_FILES.contains(kind);
        return cause.condition().isBad() && serious ? Stream.of(cause.key()) : Stream.empty();
    }

    private static void probeSites(SidecarClient sidecar) throws IOException {
        Instant until = Instant.now().plus(MAX_PROBING);
        for (ServiceJson.Service service : sidecar.list("/api/v1/services", ServiceJson.Service.class)) {
            try {
                if (Instant.now().isBefore(until)) {
                    sidecar.await(
                            "/api/v1/names/" + SidecarClient.encode(service.name()) + "?ask=true", JsonNode.class);
                }
            } catch (SidecarClient.RefusedException noSite) {
                // A service without a host name has only its health check.
            }
        }
    }
}
