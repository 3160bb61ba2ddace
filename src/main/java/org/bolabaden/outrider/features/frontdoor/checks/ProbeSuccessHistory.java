package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;

/**
 * Remembers which requests of one request path have worked, through any update of its containers. A bad response is an
 * outage only for such a request, or if it is the proxy's own. Many healthy applications have no front page. Not
 * thread-safe.
 */
final class ProbeSuccessHistory {
    private static final int NOT_FOUND = 404;
    // New access control and a rate limit refuse the probe, and not the clients.
    private static final Set<Integer> NO_OUTAGE = Set.of(401, 429);

    private final Set<String> pages = new HashSet<>();
    // The pages whose last response that counted was no error.
    private final Set<String> served = new HashSet<>();
    private Optional<FrontDoorProbe> atProxy = Optional.empty();
    private boolean atContainer;
    private boolean wasDown;

    void add(FrontDoorProbe probe, FrontDoorResult result) {
        if (probe.isDirect()) {
            atContainer = true;
        } else {
            atProxy = Optional.of(probe);
        }
        if (result.status() != NOT_FOUND) {
            pages.add(page(probe));
        }
        if (result.status() < 400) {
            served.add(page(probe));
        } else {
            served.remove(page(probe));
        }
    }

    private static String page(FrontDoorProbe probe) {
        return (probe.isDirect() ? "container " : "proxy ") + probe.path();
    }

    /** While the request path was last known to be down, any server error continues that outage. */
    void down(boolean down) {
        wasDown = down;
    }

    boolean wasDown() {
        return wasDown;
    }

    void forget() {
        pages.clear();
        served.clear();
        atProxy = Optional.empty();
        atContainer = false;
        wasDown = false;
    }

    Optional<FrontDoorProbe> atProxy() {
        return atProxy;
    }

    boolean any() {
        return atContainer || atProxy.isPresent();
    }

    /**
     * An address at which the proxy has never answered may not be the proxy's, as in a container with a network of its
     * own.
     */
    boolean include(FrontDoorProbe probe) {
        return probe.isDirect()
                ? atContainer
                : atProxy.filter(earlier -> earlier.address().equals(probe.address()))
                        .isPresent();
    }

    /** Returns the response as it counts. A page that was there does not go, and access control does not answer 404. */
    FrontDoorResult weigh(RequestPath path, FrontDoorProbe probe, FrontDoorResult result) {
        if (probe.isDirect() && result.hadNoConnection()) {
            // The checks of the container's port tell whether it is dead, sleeps, or is in a network of its own.
            return FrontDoorResult.without(
                    Kind.NOT_SENT, "is not sent, since Outrider cannot connect to the container");
        }
        if (path.is(Trait.DIRECT) && !result.isGood() && result.kind() != Kind.REFUSED) {
            return FrontDoorResult.without(Kind.NOT_SENT, result.text());
        }
        if (isNewRefusal(path, probe, result)) {
            return result.doubted();
        }
        return result.status() == NOT_FOUND
                        && (pages.contains(page(probe))
                                || (!probe.terms().awake().isEmpty() && !atContainer))
                ? result.doubted()
                : result;
    }

    /** Only the container's node knows that a 403 is the application's own, and not that of a new allowlist. */
    private boolean isNewRefusal(RequestPath path, FrontDoorProbe probe, FrontDoorResult result) {
        return result.kind() == Kind.ANSWERED
                && result.status() >= 400
                && !NO_OUTAGE.contains(result.status())
                && path.isProbedAtRest()
                && path.reachesApplication(probe)
                && served.contains(page(probe));
    }

    /** Returns true if the response is one that the request path's clients get too. */
    boolean isFailure(RequestPath path, FrontDoorProbe probe, FrontDoorResult result, ClientRequestCounts counted) {
        boolean worked = include(probe) || (wasDown && result.isServerError());
        return switch (result.kind()) {
            case FAILED ->
                worked
                        || !(path.is(Trait.UNSURE)
                                || probe.isDirect()
                                || !result.followed().isEmpty());
            case REFUSED -> worked || path.is(Trait.DIRECT);
            case SILENT, CLOSED, UNREACHABLE -> worked;
            case UNCLEAR ->
                worked && (result.status() != NOT_FOUND || !path.is(Trait.HAND_WRITTEN) || counted.served() == 0);
            case ANSWERED, NOT_SENT, UNREADABLE -> false;
        };
    }

    /** Returns how to probe the request path's containers. What access control has answered says nothing of them. */
    ContainerProbeResult.ContainerProbes containerProbes(RequestPath path) {
        boolean open = !path.is(Trait.SHIELDED);
        List<FrontDoorProbe> containers = path.application().containers();
        return new ContainerProbeResult.ContainerProbes(
                containers,
                atContainer || (open && any()),
                containers.stream()
                        .anyMatch(probe ->
                                pages.contains(page(probe)) || (open && pages.contains("proxy " + probe.path()))));
    }
}
