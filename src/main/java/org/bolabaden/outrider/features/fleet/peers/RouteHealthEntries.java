package org.bolabaden.outrider.features.fleet.peers;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.docker.ContainerConditions;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdateAnnouncement;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdatePhase;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * A {@link RouteHealthReport} as the list {@code vouched} of a {@link NodeReportJson}. Pure.
 *
 * <pre>
 * KEY                            the route is healthy
 * KEY closed                     its container takes no connections
 * KEY REASON                     its copy is unready
 * full:SERVICE                   the copy has no room
 * :update PHASE NUMBER REQUEST   the container is being replaced
 * :paused CONTAINER
 * :looping CONTAINER
 * </pre>
 *
 * <p>A release takes each form that it does not know for the key of a route that no node has. So a later release's
 * entry has no effect here, and is stored and passed on as it came.
 */
final class RouteHealthEntries {
    private static final String CLOSED = " closed";
    private static final String FULL = "full:";
    private static final String UPDATE = ":update ";
    private static final String PAUSED = ":paused ";
    private static final String LOOPING = ":looping ";
    private static final Pattern UPDATE_PARTS = Pattern.compile(UPDATE + "([a-z_]+) (0|[1-9][0-9]{0,17}) (.+)");
    private static final Map<String, CopyUnreadyReason> REASONS = Stream.of(CopyUnreadyReason.values())
            .collect(Collectors.toUnmodifiableMap(RouteHealthEntries::suffix, Function.identity()));

    private final Set<String> healthy = new HashSet<>();
    private final Set<String> closed = new HashSet<>();
    private final Set<RouteHealthReport.Unready> unready = new HashSet<>();
    private final Set<ServiceName> full = new HashSet<>();
    private final Set<ContainerConditions.Update> updates = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private final Set<String> looping = new HashSet<>();

    private RouteHealthEntries() {}

    /** Returns the entries in their order, so that equal reports give equal bytes. */
    static List<String> write(RouteHealthReport report) {
        ContainerConditions containers = report.containers();
        return Stream.of(
                        report.healthy().stream(),
                        report.closed().stream().map(route -> route + CLOSED),
                        report.unready().stream().map(one -> one.route() + suffix(one.reason())),
                        report.full().stream().map(service -> FULL + service),
                        containers.updates().stream().map(RouteHealthEntries::entry),
                        containers.paused().stream().map(name -> PAUSED + name),
                        containers.looping().stream().map(name -> LOOPING + name))
                .flatMap(Function.identity())
                .sorted()
                .toList();
    }

    private static String suffix(CopyUnreadyReason reason) {
        return " " + reason.reason().detail();
    }

    private static String entry(ContainerConditions.Update update) {
        ContainerUpdateAnnouncement announcement = update.announcement();
        return UPDATE + announcement.phase().word() + " " + announcement.number() + " " + update.request();
    }

    /** Reads any entries, and refuses none. */
    static RouteHealthReport read(List<String> entries) {
        RouteHealthEntries found = new RouteHealthEntries();
        entries.forEach(found::add);
        return new RouteHealthReport(
                found.healthy,
                found.closed,
                found.unready,
                found.full,
                new ContainerConditions(found.updates, found.paused, found.looping));
    }

    private void add(String entry) {
        if (entry.startsWith(UPDATE)) {
            update(entry).ifPresentOrElse(updates::add, () -> healthy.add(entry));
        } else if (entry.startsWith(PAUSED)) {
            paused.add(entry.substring(PAUSED.length()));
        } else if (entry.startsWith(LOOPING)) {
            looping.add(entry.substring(LOOPING.length()));
        } else if (entry.startsWith(FULL)) {
            service(entry.substring(FULL.length())).ifPresentOrElse(full::add, () -> healthy.add(entry));
        } else {
            addRoute(entry);
        }
    }

    /** A key ends in its router's provider, as in {@code shop@docker}, and so never in one of these words. */
    private void addRoute(String entry) {
        int last = Math.max(0, entry.lastIndexOf(' '));
        String suffix = entry.substring(last);
        CopyUnreadyReason reason = REASONS.get(suffix);
        if (reason != null) {
            unready.add(new RouteHealthReport.Unready(entry.substring(0, last), reason));
        } else if (suffix.equals(CLOSED)) {
            closed.add(entry.substring(0, last));
        } else {
            healthy.add(entry);
        }
    }

    private static Optional<ContainerConditions.Update> update(String entry) {
        return Optional.of(UPDATE_PARTS.matcher(entry))
                .filter(Matcher::matches)
                .flatMap(parts -> LowerCaseEnum.of(ContainerUpdatePhase.values(), parts.group(1))
                        .map(phase -> new ContainerConditions.Update(
                                new ContainerUpdateAnnouncement(phase, Long.parseLong(parts.group(2))),
                                parts.group(3))));
    }

    private static Optional<ServiceName> service(String name) {
        try {
            return Optional.of(new ServiceName(name));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }
}
