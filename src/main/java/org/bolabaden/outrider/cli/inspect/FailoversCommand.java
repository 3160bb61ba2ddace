package org.bolabaden.outrider.cli.inspect;

import java.util.List;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.core.report.api.json.PrimaryJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider failovers} shows the steps of the latest failovers of Redis primaries. */
@Command(name = "failovers", description = "Lists the last failovers of Redis primaries, with the time of each step.")
public final class FailoversCommand extends JsonOutputBaseCommand {
    @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "Only this service")
    private @Nullable String service;

    @Override
    public Integer call() throws Exception {
        SidecarClient sidecar = sidecar();
        List<ServiceJson.Service> services = service == null
                ? sidecar.list("/api/v1/services", ServiceJson.Service.class)
                : List.of(sidecar.get("/api/v1/services/" + SidecarClient.encode(service), ServiceJson.Service.class));
        List<PrimaryJson.Failover> all = services.stream()
                .flatMap(one -> one.failovers().stream().flatMap(List::stream))
                .toList();
        return tell(all, true, terminal -> {
            all.forEach(failover -> {
                terminal.say(terminal.strong(failover.service()));
                RedisPrimaryText.timeline(terminal, failover);
            });
            if (all.isEmpty()) {
                terminal.say("no primary has changed yet");
            }
        });
    }
}
