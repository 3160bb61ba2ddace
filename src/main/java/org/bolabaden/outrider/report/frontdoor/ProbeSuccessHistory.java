package org.bolabaden.outrider.report.frontdoor;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.report.frontdoor.RequestPath.Trait;
import org.bolabaden.outrider.report.frontdoor.FrontDoorResult.Kind;

/**
 * Remembers which requests of one route have worked, through any update of its containers. A bad answer is an outage only for such a request,
 * or if it is the proxy's own. Many healthy applications have no front page. Not thread-safe.
 */
final class ProbeSuccessHistory {
    private static final int NOT_FOUND = 404;
    // A new login and a rate limit refuse the probe, and not the clients.
    private static final Set<Integer> NO_OUTAGE = Set.of(401, 429);

    private final Set<String> pages = new HashSet<>();
    // The pages whose last answer that counted was no error.
    private final Set<String> served = new HashSet<>();
    private Optional<FrontDoorProbe> atProxy = Optional.empty();
    private boolean atContainer;
    private boolean wasDown;

    void add(FrontDoorProbe visit, FrontDoorResult answer) {
        if (visit.isDirect()) {
            atContainer = true;
        } else {
            atProxy = Optional.of(visit);
        }
        if (answer.status() != NOT_FOUND) {
            pages.add(page(visit));
        }
        if (answer.status() < 400) {
            served.add(page(visit));
        } else {
            served.remove(page(visit));
        }
    }

    private static String page(FrontDoorProbe visit) {
        return (visit.isDirect() ? "container " : "proxy ") + visit.path();
    }

    /** While the route was last known to be down, any server error continues that outage. */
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

    /** An address at which the proxy has never answered may not be the proxy's, as in a container with a network of its own. */
    boolean include(FrontDoorProbe visit) {
        return visit.isDirect()
                ? atContainer
                : atProxy.filter(earlier -> earlier.address().equals(visit.address()))
                        .isPresent();
    }

    /** Returns the answer as it counts. A page that was there does not go, and a login does not answer 404. */
    FrontDoorResult weigh(RequestPath way, FrontDoorProbe visit, FrontDoorResult answer) {
        if (visit.isDirect() && answer.hadNoConnection()) {
            // The checks of the container's port tell whether it is dead, sleeps, or is in a network of its own.
            return FrontDoorResult.without(
                    Kind.NOT_SENT, "is not sent, since Outrider cannot connect to the container");
        }
        if (way.is(Trait.DIRECT) && !answer.isGood() && answer.kind() != Kind.REFUSED) {
            return FrontDoorResult.without(Kind.NOT_SENT, answer.words());
        }
        if (isNewRefusal(way, visit, answer)) {
            return answer.doubted();
        }
        return answer.status() == NOT_FOUND
                        && (pages.contains(page(visit))
                                || (!visit.terms().awake().isEmpty() && !atContainer))
                ? answer.doubted()
                : answer;
    }

    /** Only the container's node knows that a 403 is the application's own, and not that of a new allowlist. */
    private boolean isNewRefusal(RequestPath way, FrontDoorProbe visit, FrontDoorResult answer) {
        return answer.kind() == Kind.ANSWERED
                && answer.status() >= 400
                && !NO_OUTAGE.contains(answer.status())
                && way.isProbedAtRest()
                && way.reachesApplication(visit)
                && served.contains(page(visit));
    }

    /** Returns true if the answer is one that the route's visitors get too. */
    boolean isFailure(RequestPath way, FrontDoorProbe visit, FrontDoorResult answer, ClientRequestCounts counted) {
        boolean worked = include(visit) || (wasDown && answer.isServerError());
        return switch (answer.kind()) {
            case FAILED ->
                worked
                        || !(way.is(Trait.UNSURE)
                                || visit.isDirect()
                                || !answer.followed().isEmpty());
            case REFUSED -> worked || way.is(Trait.DIRECT);
            case SILENT, CLOSED, UNREACHABLE -> worked;
            case UNCLEAR ->
                worked && (answer.status() != NOT_FOUND || !way.is(Trait.HAND_WRITTEN) || counted.served() == 0);
            case ANSWERED, NOT_SENT -> false;
        };
    }

    /** Returns how to ask the route's containers. What a login has answered says nothing of them. */
    ContainerProbeResult.Question question(RequestPath way) {
        boolean open = !way.is(Trait.SHIELDED);
        List<FrontDoorProbe> containers = way.application().containers();
        return new ContainerProbeResult.Question(
                containers,
                atContainer || (open && any()),
                containers.stream()
                        .anyMatch(visit ->
                                pages.contains(page(visit)) || (open && pages.contains("proxy " + visit.path()))));
    }
}
