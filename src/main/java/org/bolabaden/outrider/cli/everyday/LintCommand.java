package org.bolabaden.outrider.cli.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.GettingStartedHint;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.cli.command.VulnerableProxyVersions;
import org.bolabaden.outrider.cli.nodes.ChangedDefault;
import org.bolabaden.outrider.cli.offline.BackendHealthSnapshot;
import org.bolabaden.outrider.cli.offline.OfflinePlan;
import org.bolabaden.outrider.cli.offline.SidecarHaproxySocketLookup;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigFileKind;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.warnings.ApiListenAddressWarning;
import org.bolabaden.outrider.core.config.load.warnings.ConfigurationWarnings;
import org.bolabaden.outrider.core.config.load.warnings.IgnoredServicesFileWarning;
import org.bolabaden.outrider.core.config.load.warnings.MissingHaproxySocketWarning;
import org.bolabaden.outrider.core.config.load.warnings.MissingKeyWarnings;
import org.bolabaden.outrider.core.config.load.warnings.NodeNameWarnings;
import org.bolabaden.outrider.core.config.load.warnings.PublicLine;
import org.bolabaden.outrider.core.config.load.warnings.SafeDefaults;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckSuggestions;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.SocketAdminAccessStatus;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.replicas.LikelyRedisPoolDetector;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.outputs.OutputUpdaterFactory;
import org.bolabaden.outrider.features.outputs.render.RenderPreview;
import org.bolabaden.outrider.features.outputs.render.check.MissingExecutableCheck;
import org.bolabaden.outrider.features.outputs.render.model.BasicAuthFile;
import org.bolabaden.outrider.features.outputs.render.model.RateLimitWarnings;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code outrider lint} prints every error in the configuration, one per line. Anything that is not an error goes to
 * standard error after {@code warning:}, and changes neither the exit code nor the JSON.
 */
@Command(name = "lint", description = "Validates the configuration files and prints every error and warning.")
public final class LintCommand extends JsonOutputBaseCommand {
    private static final Pattern PLACE = Pattern.compile("([^:]+):([0-9]{1,9})(?::([0-9]{1,9}))?: (.*)");
    private static final Duration HAPROXY_DEADLINE = Duration.ofMillis(500);

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR|FILE",
            description = "Another configuration directory, or one file, such as watcher.yaml")
    private @Nullable Path given;

    private boolean sidecarIsSilent;

    @Override
    public Integer call() throws Exception {
        Path where = given != null ? given : configOption();
        ConfigurationDirectory named = LintPathResolver.of(where, configOption());
        return lint(where, where.equals(configOption()) ? SidecarHaproxySocketLookup.addedTo(named) : named);
    }

    private Integer lint(Path where, ConfigurationDirectory directory) throws Exception {
        List<Registry> read = new ArrayList<>();
        List<ConfigurationError> errors = new ArrayList<>(directory.lint(read::add));
        Optional<ConfigurationDirectory> followed = FollowedEntriesLint.of(directory, errors);
        if (followed.isPresent()) {
            terminal().remark(FollowedEntriesLint.NOTE);
            return lint(where, followed.get());
        }
        if (errors.isEmpty()) {
            errors.addAll(outputs(where, directory, read.stream().findFirst()));
            for (Registry registry : read) {
                errors.addAll(unreachable(where, directory, registry));
            }
        }
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        errors.forEach(error -> rows.addObject()
                .put("file", error.file().toString())
                .put("line", error.line())
                .put("column", error.column())
                .put("message", error.message()));
        tell(rows, errors.isEmpty(), terminal -> {
            errors.forEach(terminal::remark);
            if (where.equals(configOption()) && ConfigFileKind.named(where).isEmpty() && directory.isEmpty()) {
                terminal.remark("outrider: " + GettingStartedHint.text(where));
            }
            if (errors.isEmpty()) {
                terminal.say(where + ": " + terminal.good("no mistake found"));
            }
        });
        return errors.isEmpty() ? FINE : BAD_USAGE;
    }

    /**
     * Reports an API address that peers cannot reach. With discovery this is an error, because no other node would
     * serve this node's containers. Without discovery only drains are not shared, so it is a warning. {@code outrider
     * run} starts in both cases.
     */
    private List<ConfigurationError> unreachable(Path where, ConfigurationDirectory directory, Registry registry)
            throws ConfigurationException {
        NodeSettings settings = directory.settings();
        // When only a services.yaml is checked, the node's settings are unknown.
        List<String> lines = Files.isDirectory(where) || where.equals(directory.watcherFile())
                ? ApiListenAddressWarning.of(settings, registry).stream().toList()
                : List.of();
        if (settings.discovery().isEmpty()) {
            warn(lines);
            return List.of();
        }
        return lines.stream()
                .map(line -> new ConfigurationError(directory.watcherFile(), 1, 1, line))
                .toList();
    }

    /** Returns the errors in the files that would be rendered, as far as they can be checked on this machine. */
    private List<ConfigurationError> outputs(Path where, ConfigurationDirectory directory, Optional<Registry> fetched)
            throws Exception {
        NodeSettings settings = directory.settings();
        if (fetched.isEmpty()) {
            boolean pulled =
                    directory.distribution().flatMap(DistributionSettings::git).isPresent();
            warn(List.of("services.yaml is not checked: "
                    + (pulled
                            ? "no commit was fetched from the git repository yet; 'outrider run' fetches it"
                            : settings.source() + " does not exist")));
            warn(InsecureAccessAudit.lines(where, directory, settings, Registry.EMPTY));
            return List.of();
        }
        List<Template> templates = settings.templates().stream()
                .filter(template -> isHere(where, template))
                .toList();
        MissingExecutableCheck.of(settings.templates(), System.getenv().getOrDefault("PATH", ""))
                .forEach(terminal()::remark);
        warn(MissingExecutableCheck.ofTraefik(
                settings.templates(), System.getenv().getOrDefault("PATH", "")));
        Registry registry = fetched.get();
        warn(
                OfflinePlan.shrunk(settings, registry, new RegistryHistory(directory, settings.stateDir(), event -> {}))
                        .stream()
                        .toList());
        warn(ConfigurationWarnings.of(settings, registry));
        warn(MissingHaproxySocketWarning.of(settings, registry).stream().toList());
        warn(new MissingKeyWarnings(settings, registry).lines());
        warn(OwnNameAtLoopbackCheck.lines(settings, registry, HostResolver.Lookup.ofTheMachine()));
        warn(NodeNameWarnings.of(settings, registry));
        warn(LikelyRedisPoolDetector.warnings(registry));
        LikelyRedisPoolDetector.failoverHints(registry)
                .forEach(line -> terminal().remark("note: " + line));
        warn(IgnoredServicesFileWarning.of(settings).stream().toList());
        warn(BasicAuthFile.faultsOf(registry.services().values(), settings));
        Optional<ActualState> haproxy = runningHaproxy(settings);
        warn(socketWarnings(settings, haproxy));
        warn(haproxy.map(actual ->
                        HealthCheckSuggestions.of(actual, registry.services().values()))
                .orElse(List.of()));
        warn(InsecureAccessAudit.lines(where, directory, settings, registry));
        warn(SecretFileLintCheck.lines(settings, registry));
        warn(directory.conflicts().stream()
                .map(copy -> copy + " is a conflict copy and is not read: two nodes changed the same file;"
                        + " merge them, then delete the copy")
                .toList());
        Plan plan = BackendHealthSnapshot.of(registry, Optional.empty()).plan(settings, registry, Drains.NONE);
        LiveRouterPlanner routerPlanner = LiveRouterPlanner.readOnce(settings, registry);
        Function<Template, TemplateModel> models =
                TemplateModelBuilder.of(settings, registry.version(), plan, routerPlanner);
        warn(routerPlanner.notes());
        templates.stream()
                .filter(template -> template.kind().equals("builtin:traefik-http"))
                .findFirst()
                .ifPresent(template -> warn(RateLimitWarnings.of(models.apply(template))));
        warn(discoveryWarnings(settings));
        if (where.equals(configOption())) {
            warn(ChangedDefault.warnings(settings, registry));
        }
        warn(releaseWarnings(haproxy, routerPlanner));
        List<RenderPreview> previews =
                OutputUpdaterFactory.forLint(settings, routerPlanner).preview(templates, models);
        previews.forEach(preview -> warn(preview.held().stream().toList()));
        warn(previews.stream()
                .flatMap(
                        preview -> routerPlanner
                                .catchAlls(
                                        preview.template(),
                                        () -> preview.text().orElse(""),
                                        registry.services().values())
                                .stream())
                .map(cause -> cause.title() + ": " + cause.why() + ". " + cause.next())
                .toList());
        Stream<ClosedByDefault> closed = Stream.concat(
                Stream.of(
                                PublicLine.missingIn(settings, registry).stream(),
                                SafeDefaults.closedIn(settings, registry).stream(),
                                routerPlanner.closed().stream())
                        .flatMap(some -> some),
                previews.stream().flatMap(preview -> preview.closing(models.apply(preview.template())).stream()));
        closedByDefault(where, settings, closed).forEach(line -> terminal().remark("note: " + line));
        return previews.stream()
                .flatMap(preview -> preview.errors().stream()
                        .map(error -> located(preview.template().output(), error)))
                .toList();
    }

    /**
     * Asks the sidecar for discovery's warnings, because only it has the key to Traefik's API and the peers' routes.
     */
    private List<String> discoveryWarnings(NodeSettings settings) {
        if (settings.discovery().isEmpty()) {
            return List.of();
        }
        JsonNode discovered = askSidecar(settings, "/api/v1/discovered");
        return Stream.concat(
                        Stream.of(discovered.path("fault")),
                        discovered.path("advice").valueStream())
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .toList();
    }

    /**
     * Only the running sidecar knows whether the socket is missing or closed to it. Every caller sees the same level.
     */
    private List<String> socketWarnings(NodeSettings settings, Optional<ActualState> haproxy) {
        Optional<String> socket = settings.haproxy().socket();
        if (socket.isEmpty() || settings.haproxy().observed()) {
            return List.of();
        }
        Optional<String> level = haproxy.flatMap(actual -> SocketAdminAccessStatus.levelWarning(
                new RuntimeSocket(socket.get(), HAPROXY_DEADLINE), actual.worker()));
        return level.map(List::of).orElseGet(() -> socketCauses(settings, socket.get()));
    }

    private List<String> socketCauses(NodeSettings settings, String socket) {
        return sidecarCauses(settings, CauseKind.SOCKET)
                .map(LintCommand::line)
                // The file that is checked may name another socket than the sidecar has started with.
                .filter(line -> line.contains(socket.replaceFirst("^unix@", "") + " "))
                .toList();
    }

    /** Only the running sidecar knows what is closed of the containers, and it runs only this node's own files. */
    private Collection<String> closedByDefault(Path where, NodeSettings settings, Stream<ClosedByDefault> byFiles) {
        Map<String, String> bySubject = new LinkedHashMap<>();
        byFiles.forEach(closed -> bySubject.put(closed.subject(), closed.line()));
        if (!where.equals(configOption())) {
            return bySubject.values();
        }
        sidecarCauses(settings, CauseKind.CLOSED_BY_DEFAULT)
                .forEach(cause -> bySubject.put(cause.path("subject").asText(), line(cause)));
        // Subjects are unique only within a kind.
        return Stream.concat(
                        bySubject.values().stream(),
                        sidecarCauses(settings, CauseKind.GUARDS).map(LintCommand::line))
                .toList();
    }

    private Stream<JsonNode> sidecarCauses(NodeSettings settings, CauseKind kind) {
        return askSidecar(settings, "/api/v1/overview")
                .path("causes")
                .valueStream()
                .filter(cause -> cause.path("kind").asText().equals(kind.word()));
    }

    /** Returns the sidecar's response, or a missing node. One that runs and does not answer is waited for only once. */
    private JsonNode askSidecar(NodeSettings settings, String path) {
        try {
            return sidecarIsSilent ? MissingNode.getInstance() : new SidecarClient(settings).get(path);
        } catch (SidecarClient.NoAnswerException silent) {
            sidecarIsSilent = true;
            terminal().remark("outrider: only the files are checked, because " + silent.getMessage());
            return MissingNode.getInstance();
        } catch (IOException notRunning) {
            return MissingNode.getInstance();
        }
    }

    private static String line(JsonNode cause) {
        return cause.path("title").asText() + ": " + cause.path("why").asText() + ". "
                + cause.path("next").asText();
    }

    /** Returns a warning for the running HAProxy and for the running Traefik if its release is unsafe. */
    private static List<String> releaseWarnings(Optional<ActualState> haproxy, LiveRouterPlanner routerPlanner) {
        VulnerableProxyVersions known = VulnerableProxyVersions.read();
        return Stream.of(
                        haproxy.flatMap(actual ->
                                known.warning("HAProxy", actual.worker().version())),
                        routerPlanner.version().flatMap(version -> known.warning("Traefik", version.toString())))
                .flatMap(Optional::stream)
                .toList();
    }

    private void warn(List<String> lines) {
        lines.forEach(line -> terminal().remark("warning: " + line));
    }

    /** Returns the state of the local HAProxy, or empty if HAProxy does not answer quickly. */
    private static Optional<ActualState> runningHaproxy(NodeSettings settings) {
        return settings.haproxy().socket().flatMap(socket -> {
            try {
                return Optional.of(ActualState.read(new RuntimeSocket(socket, HAPROXY_DEADLINE)));
            } catch (IOException notThere) {
                return Optional.empty();
            }
        });
    }

    /**
     * Returns whether a template can be checked here. A template outside the configuration directory may exist on the
     * node but not on the machine that runs lint.
     */
    private boolean isHere(Path where, Template template) {
        Path input = Path.of(template.input());
        Path absolute = where.toAbsolutePath();
        Path home = Files.isRegularFile(absolute) ? absolute.resolveSibling("").normalize() : absolute;
        boolean here = template.isBuiltin()
                || Files.exists(input)
                || input.toAbsolutePath().startsWith(home);
        if (!here) {
            terminal().remark(input + ": not checked, because it is not on this machine");
        }
        return here;
    }

    private static ConfigurationError located(Path output, String error) {
        Matcher place = PLACE.matcher(error);
        return place.matches()
                ? new ConfigurationError(
                        Path.of(place.group(1)),
                        Integer.parseInt(place.group(2)),
                        place.group(3) == null ? 1 : Integer.parseInt(place.group(3)),
                        place.group(4))
                : new ConfigurationError(output, 1, 1, error);
    }
}
