package org.bolabaden.outrider.cli.inspect;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.offline.LoadedConfiguration;
import org.bolabaden.outrider.cli.offline.OneShotHealthCheck;
import org.bolabaden.outrider.cli.terminal.ProgressSpinner;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.standby.DatabaseRoleCheckRecognizer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider probe SERVICE} checks the backends of a service once, now. */
@Command(name = "probe", description = "Runs a service's health checks once, and prints timings and failure reasons.")
public final class ProbeCommand extends JsonOutputBaseCommand {
    @Parameters(
            arity = "1",
            paramLabel = "SERVICE|BACKEND",
            description = "A service or alias, SERVICE/HOST:PORT, or HOST:PORT")
    private String target = "";

    @Override
    public Integer call() throws Exception {
        LoadedConfiguration configured = LoadedConfiguration.load(files(), terminal()::remark);
        Registry registry = configured.registry();
        List<Backend> backends = registry.services().values().stream()
                .flatMap(service -> service.backends().stream()
                        .filter(backend -> service.isCalled(target)
                                || backend.id().toString().equalsIgnoreCase(target)
                                || backend.id().endpoint().toString().equalsIgnoreCase(target)))
                .toList();
        if (backends.isEmpty()) {
            throw new IOException("no service or backend '" + target + "'; services: "
                    + registry.services().keySet());
        }
        Map<Backend, ProbeResult> results = new LinkedHashMap<>(ProgressSpinner.during(
                terminal(),
                "checking",
                () -> OneShotHealthCheck.check(configured, backends, terminal().err())));
        results.replaceAll((backend, result) ->
                isStandby(registry, backend, results) ? result.failing(FailureReason.STANDBY) : result);
        return tell(
                json(results),
                results.values().stream().allMatch(ProbeCommand::isFine),
                terminal -> results.forEach((backend, result) -> print(terminal, backend, result)));
    }

    private static boolean isStandby(Registry registry, Backend backend, Map<Backend, ProbeResult> results) {
        Service service = registry.service(backend.id().service()).orElseThrow();
        return DatabaseRoleCheckRecognizer.showsStandby(service, backend, Objects.requireNonNull(results.get(backend)))
                && service.backends().stream()
                        .flatMap(other -> Stream.ofNullable(results.get(other)))
                        .anyMatch(ProbeResult::passed);
    }

    private static boolean isFine(ProbeResult result) {
        return result.passed()
                || result.failure().equals(Optional.of(FailureReason.STANDBY))
                || result.failure().equals(Optional.of(FailureReason.PRIMARY_IN_READ_POOL));
    }

    private static void print(Terminal terminal, Backend backend, ProbeResult result) {
        ProbeResult.Timings timings = result.timings();
        String outcome =
                "%-20s".formatted(result.failure().map(Object::toString).orElse("passed"));
        terminal.out()
                .printf(
                        "%s %-50s %s dns %.1f  connect %.1f  tls %.1f  first byte %.1f  total %.1f ms%n",
                        isFine(result) ? terminal.good("✔") : terminal.bad("✘"),
                        backend.id(),
                        isFine(result) ? terminal.good(outcome) : terminal.bad(outcome),
                        timings.dns() / 1e6,
                        timings.connect() / 1e6,
                        timings.tls() / 1e6,
                        timings.firstByte() / 1e6,
                        timings.total() / 1e6);
        result.details()
                .output()
                .filter(line -> !line.isEmpty())
                .ifPresent(line -> terminal.say(terminal.faint("    it said: " + line)));
    }

    private static ArrayNode json(Map<Backend, ProbeResult> results) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        results.forEach((backend, result) -> rows.addObject()
                .put("service", backend.id().service().value())
                .put("backend", backend.id().endpoint().toString())
                .put("node", backend.node().value())
                .put("type", backend.check().type())
                .put("passed", result.passed())
                .put("reason", result.failure().map(Object::toString).orElse(null))
                .put("status", result.status())
                .put("said", result.details().output().orElse(null))
                .put("dns_ms", result.timings().dns() / 1e6)
                .put("connect_ms", result.timings().connect() / 1e6)
                .put("tls_ms", result.timings().tls() / 1e6)
                .put("first_byte_ms", result.timings().firstByte() / 1e6)
                .put("total_ms", result.timings().total() / 1e6));
        return rows;
    }
}
