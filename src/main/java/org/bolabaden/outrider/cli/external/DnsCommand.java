package org.bolabaden.outrider.cli.external;

import org.bolabaden.outrider.cli.command.BaseCommand;
import picocli.CommandLine.Command;

/** {@code outrider dns} groups the commands for this node's public DNS records. */
@Command(
        name = "dns",
        description = "Shows this node's public DNS records.",
        subcommands = {DnsChangePreviewCommand.class, DnsWithdrawCommand.class})
public final class DnsCommand extends BaseCommand {
    @Override
    public Integer call() {
        throw misused("no command given, expected plan or withdraw");
    }
}
