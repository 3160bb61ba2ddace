package org.bolabaden.outrider.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.List;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.cli.text.ConnectFromContainerHint;
import org.bolabaden.outrider.cli.text.DiscoveredRouteText;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider discovered} lists the routes found in container labels, the nodes that report them, and the routes of
 * this node that are not shared.
 */
@Command(
        name = "discovered",
        description = "Lists the routes found in container labels, and why some are local"
                + " only. Exit code 1 if this node's Traefik API is unreachable.")
public final class ListDiscoveredRoutesCommand extends JsonOutputBaseCommand {
    @Option(
            names = "--diff",
            description = "Show where services.yaml and containers' labels differ; exit code 1 if they do")
    private boolean diff;

    @Override
    public Integer call() throws Exception {
        JsonNode response = sidecar().get("/api/v1/discovered");
        DiscoveredRoutesJson.Discovered all = ApiJsonMapper.read(response, DiscoveredRoutesJson.Discovered.class);
        LabelsVersusYamlDiff differences = new LabelsVersusYamlDiff(all);
        boolean healthy = all.fault().isEmpty() && !(diff && !differences.isNone());
        return tell(response, healthy, terminal -> {
            if (!all.on()) {
                terminal.say("discovery is off: write discovery: {} into watcher.yaml to serve the routes in container"
                        + " labels");
                return;
            }
            all.fault().ifPresent(why -> terminal.say(terminal.bad(why)));
            all.advice().forEach(line -> terminal.remark("warning: " + line));
            if (diff) {
                differences.print(terminal);
            } else {
                print(terminal, all);
            }
        });
    }

    private static void print(Terminal terminal, DiscoveredRoutesJson.Discovered all) {
        PrintWriter out = terminal.out();
        all.routes()
                .forEach(route -> out.printf(
                        "%s  %s%n",
                        terminal.strong("%-36s".formatted(route.service())), DiscoveredRouteText.origin(route)));
        List<DiscoveredRoutesJson.Passed> passthrough = all.passed();
        List<DiscoveredRoutesJson.Port> ports = all.ports();
        if (all.routes().isEmpty()
                && passthrough.isEmpty()
                && ports.stream().noneMatch(DiscoveredRoutesJson.Port::labelled)) {
            terminal.say("no node has a route from container labels");
        }
        printPassthrough(terminal, passthrough);
        printPorts(terminal, ports);
        if (!all.atHome().isEmpty()) {
            out.printf("%nLocal routes that the other nodes do not serve:%n");
            all.atHome().forEach(home -> {
                out.printf("%s  %s%n", terminal.strong("%-36s".formatted(home.router())), home.rule());
                terminal.say("  " + home.reason());
            });
        }
        printUnserved(terminal, all.unserved());
        printHops(terminal, all.hops());
    }

    private static void printPassthrough(Terminal terminal, List<DiscoveredRoutesJson.Passed> passthrough) {
        if (!passthrough.isEmpty()) {
            terminal.out().printf("%nTLS passthrough:%n");
        }
        passthrough.forEach(one -> {
            terminal.out()
                    .printf(
                            "%s  %s, for %s%s%n",
                            terminal.strong("%-36s".formatted(one.host() + ":" + one.port())),
                            one.servedBy().map(node -> "served by " + node).orElse("not served here"),
                            one.rule(),
                            one.servedBy().stream().toList().equals(one.nodes())
                                    ? ""
                                    : "; on " + String.join(", ", one.nodes()));
            if (!one.reason().isEmpty()) {
                terminal.say("  " + one.reason());
            }
        });
    }

    private static void printPorts(Terminal terminal, List<DiscoveredRoutesJson.Port> ports) {
        if (!ports.isEmpty()) {
            terminal.out().printf("%nFleet-wide TCP services:%n");
        }
        for (DiscoveredRoutesJson.Port port : ports) {
            terminal.out()
                    .printf(
                            "%s  runs on %s, defined by %s%s%s%n",
                            terminal.strong("%-36s".formatted(port.service())),
                            port.nodes().isEmpty() ? "no node" : String.join(", ", port.nodes()),
                            port.labelled() ? "outrider.tcp" : "services.yaml",
                            port.copies().map(word -> ", " + word).orElse(""),
                            port.publicPort() ? ", public at port " + port.port() : "");
            ConnectFromContainerHint.print(terminal, port.fromContainers());
        }
    }

    private static void printUnserved(Terminal terminal, List<DiscoveredRoutesJson.Refused> unserved) {
        if (!unserved.isEmpty()) {
            terminal.out().printf("%nOther nodes' routes that this node does not serve:%n");
        }
        unserved.forEach(route -> {
            String name = terminal.strong("%-36s".formatted(route.scheme() + "://" + route.host()));
            terminal.out().printf("%s  on %s, with the rule %s%n", name, route.node(), route.rule());
            terminal.say("  " + route.reason());
        });
    }

    private static void printHops(Terminal terminal, List<DiscoveredRoutesJson.Hop> hops) {
        if (!hops.isEmpty()) {
            terminal.out().printf("%nHow this node forwards requests to the other nodes:%n");
        }
        hops.forEach(hop -> {
            String name = terminal.strong("%-36s".formatted(hop.node() + ", " + hop.scheme()));
            terminal.out()
                    .printf(
                            "%s  %s%n",
                            name,
                            switch (hop.way()) {
                                case "proxy" -> "PROXY, with the client's address";
                                case "headers" -> "client's address passed by headers";
                                default -> "not at all";
                            });
            hop.detour().ifPresent(via -> terminal.say("  no direct link: requests are relayed through " + via));
            if (!hop.reason().isEmpty()) {
                terminal.say("  " + hop.reason());
            }
        });
    }
}
