package org.bolabaden.outrider.cli.external;

import java.util.List;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.features.dns.update.RemovedNodeCleanup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider dns withdraw NODE}: a step of {@code outrider node remove}. */
@Command(
        name = "withdraw",
        description = {
            "Removes the records of another node, which is dead or drained.",
            "Exit code 1 if a record is kept because this node has no record of its own for that name."
        })
final class DnsWithdrawCommand extends BaseCommand {
    @Parameters(paramLabel = "NODE", description = "The node's name, as in the tags of its DNS records")
    private String node = "";

    @Override
    public Integer call() throws Exception {
        NodeSettings settings = files().settings();
        DnsSettings dns = settings.dns()
                .orElseThrow(() -> new IllegalArgumentException(
                        "watcher.yaml has no 'dns:' section, so this node manages no DNS records"));
        if (node.equalsIgnoreCase(settings.node().value())) {
            throw misused(node + " is this node; use 'outrider drain' to withdraw its own DNS records");
        }
        List<ZoneRecord> left;
        try (CliVertxInstance vertx = new CliVertxInstance()) {
            left = new RemovedNodeCleanup(node, this::tell)
                    .withdraw(dns, settings.node().value(), System.getenv(), vertx.vertx());
        }
        left.forEach(record -> terminal()
                .remark(record + " stays, because this node has no record of that name to" + " take over its traffic"));
        if (left.isEmpty()) {
            terminal().say("the zone has no record of " + node);
        }
        return left.isEmpty() ? FINE : UNHEALTHY;
    }

    private void tell(ZoneChange change) {
        if (change instanceof ZoneChange.Delete) {
            terminal().say(change.text());
        }
    }
}
