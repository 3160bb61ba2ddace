package org.bolabaden.outrider.cli;

import picocli.CommandLine.Command;

/** {@code outrider dns}: this node's own public records. */
@Command(
        name = "dns",
        description = "Shows this node's public DNS records.",
        subcommands = {DnsPlanCommand.class, DnsWithdrawCommand.class})
final class DnsCommand extends BaseCommand {
    @Override
    public Integer call() {
        throw misused("no command given, expected plan or withdraw");
    }
}
