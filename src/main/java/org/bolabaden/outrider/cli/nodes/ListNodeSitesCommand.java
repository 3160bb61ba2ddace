package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.support.names.HostName;
import picocli.CommandLine.Command;

/** Lists the hosts whose front pages {@code outrider apply} may request while it changes this node. */
@Command(
        name = "sites",
        hidden = true,
        description = "Prints own or other, and the host, for each site that is served.")
final class ListNodeSitesCommand extends BaseCommand {
    private static final Pattern WHOLE_HOSTS = Pattern.compile("Host\\(`([^`]+)`\\)(?: *\\|\\| *Host\\(`[^`]+`\\))*");

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        Terminal terminal = terminal();
        Stream.concat(services(sidecar), localSites(sidecar)).distinct().forEach(terminal.out()::println);
        terminal.out().flush();
        return FINE;
    }

    private static Stream<String> services(SidecarClient sidecar) throws IOException {
        return sidecar.list("/api/v1/services", ServiceJson.Service.class).stream()
                .filter(service ->
                        service.section().equals("http") && !service.serving().isEmpty())
                .flatMap(service -> service
                        .discovered()
                        .map(route -> hostOf(route.router(), route.rule()))
                        .orElse(Optional.of(service.name()).filter(HostName::isValid))
                        .map(host -> (isServedHere(service) ? "own " : "other ") + host)
                        .stream());
    }

    private static boolean isServedHere(ServiceJson.Service service) {
        return service.backends().stream().anyMatch(backend -> backend.local() && backend.serving());
    }

    private static Stream<String> localSites(SidecarClient sidecar) throws IOException {
        return sidecar.get("/api/v1/discovered", DiscoveredRoutesJson.Discovered.class).atHome().stream()
                .flatMap(home -> hostOf(home.router(), home.rule()).stream())
                .map(host -> "own " + host);
    }

    /** A router of a dynamic file is left out, because the change may delete it on purpose. */
    private static Optional<String> hostOf(String router, String rule) {
        Matcher hosts = WHOLE_HOSTS.matcher(rule);
        return !router.endsWith("@file") && hosts.matches()
                ? Optional.of(hosts.group(1)).filter(HostName::isValid)
                : Optional.empty();
    }
}
