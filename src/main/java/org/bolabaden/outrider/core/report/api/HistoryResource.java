package org.bolabaden.outrider.core.report.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.history.Incident;
import org.bolabaden.outrider.core.report.history.LatencyWeightSeries;
import org.bolabaden.outrider.core.report.history.ObservationReport;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.support.observe.SidecarStart;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The API routes for the overview, past incidents and uptime. */
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "History Resource")
public class HistoryResource {
    private static final int MAX_LIMIT = 1_000;

    private final RunningConfiguration configuration;
    private final SidecarStart start;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final History history;
    private final OverviewStage overviewStage;

    /** The uptimes of services and of nodes, by name. */
    @RegisterForReflection
    public record Uptimes(Map<String, Uptime> services, Map<String, Uptime> nodes) {}

    /** The recent latencies and weights of a service's servers. */
    @RegisterForReflection
    public record ServiceSeries(Instant from, Instant until, List<ServerPoints> servers) {}

    /** One server's points, from the oldest. It has none if it has had its full weight and no request. */
    @RegisterForReflection
    public record ServerPoints(String backend, List<LatencyWeightSeries.SeriesPoint> points) {}

    HistoryResource(
            SidecarStart start,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            History history,
            OverviewStage overviewStage,
            RunningConfiguration configuration) {
        this.configuration = configuration;
        this.start = start;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.history = history;
        this.overviewStage = overviewStage;
    }

    /** Returns the overview in one sentence, and its causes. */
    @GET
    @Path("/overview")
    public OverviewJson overview() {
        return OverviewJson.of(overviewStage.judge().overview());
    }

    /**
     * Lists the ongoing incidents, then the most recently ended ones.
     *
     * @param about a service or a node; absent for all
     * @param search words that each incident must have
     * @param skip how many incidents to leave out at the beginning
     */
    @GET
    @Path("/incidents")
    @APIResponse(responseCode = "200", description = "The incidents")
    @APIResponse(responseCode = "400", description = "The limit or the number to skip is out of range")
    @APIResponse(responseCode = "404", description = "No such service or node")
    public List<Incident> incidents(
            @QueryParam("about") Optional<String> about,
            @QueryParam("search") Optional<String> search,
            @QueryParam("skip") @DefaultValue("0") int skip,
            @QueryParam("limit") @DefaultValue("50") int limit) {
        if (skip < 0) {
            throw new BadRequestException("skip is " + skip + ", expected 0 or more");
        }
        return history.incidents(about.map(this::fullName), search.orElse(""), (long) skip + checked(limit)).stream()
                .skip(skip)
                .toList();
    }

    private static int checked(int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new BadRequestException("limit is " + limit + ", expected 1 to " + MAX_LIMIT);
        }
        return limit;
    }

    /**
     * Reports what an observing Outrider would have gained and risked.
     *
     * @param since a time such as 2026-11-28T10:00:00Z; absent for all that is stored
     * @param limit the most entries of each kind
     */
    @GET
    @Path("/observations")
    @APIResponse(responseCode = "200", description = "The report")
    @APIResponse(responseCode = "400", description = "The time is malformed, or the limit is out of range")
    public ObservationReport observations(
            @QueryParam("since") Optional<String> since, @QueryParam("limit") @DefaultValue("50") int limit) {
        try {
            return ObservationReport.of(
                    configuration.settings().haproxy().observed(),
                    observedBackends(),
                    history.observations(since.map(Instant::parse).orElse(Instant.EPOCH)),
                    checked(limit));
        } catch (DateTimeException malformed) {
            throw new BadRequestException(
                    "the parameter 'since' is not a time," + " expected one such as 2026-11-28T10:00:00Z");
        }
    }

    /** Returns the backends of a dry run by their names in HAProxy, each with what Outrider may do there. */
    private Map<String, Optional<String>> observedBackends() {
        Map<String, Optional<String>> backends = new HashMap<>();
        localHaproxy
                .stage()
                .filter(_ -> configuration.settings().haproxy().observed())
                .ifPresent(haproxy -> haproxy.managed()
                        .backends()
                        .forEach((service, backend) -> backends.put(
                                backend,
                                Optional.ofNullable(haproxy.actions().get(new ServiceName(service)))
                                        .map(AllowedActions::summary))));
        return backends;
    }

    /**
     * Returns the latency and weight of each of a service's servers in the last ten minutes. An unknown service has no
     * servers.
     */
    @GET
    @Path("/series")
    @Gzipped
    public ServiceSeries series(@QueryParam("service") Optional<String> service) {
        Instant now = Instant.now();
        Instant oldest = now.minus(LatencyWeightSeries.KEPT);
        return new ServiceSeries(
                oldest.isAfter(start.at()) ? oldest : start.at(),
                now,
                latestPlan.expected().services().values().stream()
                        .filter(plan -> plan.service().name().value().equalsIgnoreCase(service.orElse("")))
                        .flatMap(plan -> plan.servers().stream())
                        .map(server -> server.backend().id())
                        .map(id -> new ServerPoints(
                                id.endpoint().toString(), history.series().of(id)))
                        .toList());
    }

    /**
     * Returns the uptime over a day, a month and a year.
     *
     * @param about a service or a node; absent for all
     */
    @GET
    @Path("/uptime")
    @Gzipped
    @APIResponse(responseCode = "200", description = "The uptimes")
    @APIResponse(responseCode = "404", description = "No such service or node")
    public Uptimes uptime(@QueryParam("about") Optional<String> about) {
        Overview overview = overviewStage.judge().overview();
        Optional<String> name = about.map(this::fullName);
        return new Uptimes(
                each(overview.services().keySet(), name, history::ofService),
                each(overview.nodes().keySet(), name, history::ofNode));
    }

    private static Map<String, Uptime> each(Set<String> names, Optional<String> only, Function<String, Uptime> uptime) {
        Map<String, Uptime> found = new LinkedHashMap<>();
        names.stream()
                .filter(name -> only.orElse(name).equals(name))
                .forEach(name -> found.put(name, uptime.apply(name)));
        return found;
    }

    /**
     * Resolves a service or node to its full name. One that has left the registry is still accepted if it has
     * incidents.
     */
    private String fullName(String written) {
        return switch (new DrainTargetParser(configuration.services(), Optional.empty()).find(written)) {
            case DrainTargetParser.Found found ->
                found.target() instanceof DrainTarget.OfBackend of
                        ? of.backend().service().value()
                        : found.target().toString();
            case DrainTargetParser.Ambiguous _ -> written;
            case DrainTargetParser.Unknown unknown -> {
                Overview overview = overviewStage.judge().overview();
                if (!overview.nodes().containsKey(written)
                        && !overview.services().containsKey(written)
                        && history.incidents(Optional.of(written), 1).isEmpty()) {
                    throw new NotFoundException(unknown.message());
                }
                yield written;
            }
        };
    }
}
