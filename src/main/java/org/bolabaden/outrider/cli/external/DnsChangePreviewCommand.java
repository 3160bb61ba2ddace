package org.bolabaden.outrider.cli.external;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.CurrentDrainsLoader;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.dns.DnsStatusJson;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.features.dns.update.ZoneChangePreview;
import picocli.CommandLine.Command;

/** {@code outrider dns plan} shows which records of the zone would be changed now, and why. */
@Command(
        name = "plan",
        description = {
            "Shows what would change in the DNS zone, and why. Changes nothing.",
            "Exit code 1 if a record needs a change."
        })
final class DnsChangePreviewCommand extends JsonOutputBaseCommand {
    @Override
    public Integer call() throws Exception {
        ConfigurationDirectory directory = files();
        NodeSettings settings = directory.settings();
        DnsSettings dns = settings.dns()
                .orElseThrow(() -> new IllegalArgumentException(
                        "watcher.yaml has no 'dns:' section, so this node manages no DNS records"));
        SidecarClient sidecar = new SidecarClient(settings);
        boolean drained = isDrained(directory, settings, sidecar);
        Optional<String> deadEdge = deadEdge(sidecar);
        DnsStatus status = ProgressSpinner.during(terminal(), "reading the zone", () -> {
            try (CliVertxInstance vertx = new CliVertxInstance()) {
                return ZoneChangePreview.of(
                        dns, settings.node().value(), drained, () -> deadEdge, System.getenv(), vertx.vertx());
            }
        });
        return tell(DnsStatusJson.dns(status), status.isRight(), terminal -> print(terminal, settings, status));
    }

    /** Returns whether this node is drained now. Unreadable files count as not drained. */
    private static boolean isDrained(ConfigurationDirectory directory, NodeSettings settings, SidecarClient sidecar)
            throws SidecarClient.NoAnswerException {
        try {
            Drains drains = CurrentDrainsLoader.ask(sidecar, settings);
            Registry registry = drains.isEmpty() ? Registry.EMPTY : directory.registry(settings);
            return drains.ofNode(name -> registry.isSelf(name, settings.node()));
        } catch (SidecarClient.NoAnswerException silent) {
            throw silent;
        } catch (IOException | ConfigurationException unreadable) {
            return false;
        }
    }

    /** Returns why the running sidecar takes its proxies for dead. */
    private static Optional<String> deadEdge(SidecarClient sidecar) throws SidecarClient.NoAnswerException {
        try {
            return Optional.ofNullable(sidecar.get("/api/v1/dns").path("edge").textValue());
        } catch (SidecarClient.NoAnswerException silent) {
            throw silent;
        } catch (IOException notRunning) {
            return Optional.empty();
        }
    }

    private static void print(Terminal terminal, NodeSettings settings, DnsStatus status) {
        PrintWriter out = terminal.out();
        out.println(terminal.strong(settings.node().value()) + "  " + status.provider());
        status.edge().ifPresent(why -> out.println(terminal.bad("this node's own proxies do not answer: " + why)));
        for (DnsStatus.OfSet set : status.sets()) {
            RecordSetPlan plan = set.plan();
            String symbol = plan.state().isRight() ? terminal.good("✔") : terminal.bad("✘");
            out.printf("%s %-40s %-10s %s%n", symbol, plan.key(), plan.state().word(), plan.reason());
            plan.changes().forEach(change -> out.println("    would " + change.text()));
            set.observed().forEach(record -> out.println(terminal.faint("    there: " + described(record))));
        }
    }

    private static String described(ZoneRecord record) {
        return record.address().getHostAddress() + " ttl " + record.ttl() + (record.proxied() ? " proxied" : "")
                + record.mark().node().map(node -> " of " + node).orElse(" without Outrider's tag")
                + (record.mark().leaving() ? ", about to be removed" : "");
    }
}
