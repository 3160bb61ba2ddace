package org.bolabaden.outrider.cli.text;

import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.ContainerAccess;

/** Prints the lines with which a container reaches a tcp service. They are not wrapped, so that they can be copied. */
public final class ConnectFromContainerHint {
    private ConnectFromContainerHint() {}

    public static void print(Terminal terminal, ContainerAccess access) {
        terminal.out().println("  connect to " + access.address() + ", with this in the client's Compose file:");
        terminal.out().println("    " + access.compose());
        for (ContainerAccess.Fault fault : access.faults()) {
            terminal.say(terminal.bad("  ✕ " + fault.why()));
            terminal.out().println("    → " + fault.next());
        }
    }
}
