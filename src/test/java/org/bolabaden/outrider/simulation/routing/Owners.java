package org.bolabaden.outrider.simulation.routing;

import java.util.List;
import java.util.stream.Stream;

/**
 * The containers that had a target's clients when the fleet was last at rest, and how long the routing must keep it so.
 * Each exception below quotes the rule that it follows.
 */
record Owners(Target target, List<Instance> containers) {

    /** Returns true while no other node may send a stranger to a rival without access control. */
    boolean areShielded(History since) {
        if (!containers.stream().allMatch(one -> one.image().hasAccessControl) || mayHaveLostTheirAge(since)) {
            return false;
        }
        boolean stopped = haveStopped(since);
        // "It keeps the name for ten minutes after its container has stopped", if that is its whole host.
        if (stopped && (since.isLong || image() == Image.LOGIN_AT_PATH)) {
            return false;
        }
        // A passthrough name that its node has again, by another router, "competes anew".
        if (stopped && label().isPassedThrough() && areYoungerThanARival(since) && isReplacedOnItsNode(since)) {
            return false;
        }
        // "A container that you start after the owner has stopped gets the name at once", and so does one after its
        // node's death.
        boolean away = stopped || containers.stream().anyMatch(one -> since.unreached.contains(one.node()));
        return rivals(since)
                .filter(rival -> !rival.image().hasAccessControl)
                .noneMatch(rival -> away || since.mayBeOld(rival) || isOutrankedBy(rival.image()));
    }

    /** Returns true if these containers must have the clients again when the fleet is at rest. */
    boolean keepTheName(History since) {
        return !haveStopped(since)
                && !mayHaveLostTheirAge(since)
                && rivals(since).noneMatch(rival -> since.mayBeOld(rival) || isOutrankedBy(rival.image()));
    }

    private boolean isReplacedOnItsNode(History since) {
        return since.newcomers()
                .anyMatch(one -> one.image() != image()
                        && one.image().label.isPassedThrough()
                        && containers.stream().anyMatch(owner -> owner.node().equals(one.node())));
    }

    private boolean haveStopped(History since) {
        return containers.stream().anyMatch(since.stopped::contains);
    }

    /**
     * A node without state gets back only the ranks of running containers, and none after it was dead for ten minutes.
     */
    private boolean mayHaveLostTheirAge(History since) {
        boolean ownLost = containers.stream().anyMatch(one -> since.lostState.contains(one.node()));
        return since.lostState.size() > 1
                || (!since.lostState.isEmpty() && since.isLong)
                || (ownLost && haveStopped(since))
                || (((since.isLong && !inheritTheAge()) || !since.lostState.isEmpty()) && areYoungerThanARival(since));
    }

    /** A protected copy or replacement "counts as older than the containers that had lost". */
    private boolean inheritTheAge() {
        return label() == Image.Label.HTTP_ROUTER && image().hasAccessControl;
    }

    /** Such containers have the name only while a stopped owner is remembered. Then "the older one keeps the name". */
    private boolean areYoungerThanARival(History since) {
        int oldest = containers.stream().mapToInt(Instance::start).min().orElseThrow();
        return since.ran().anyMatch(one -> one.image() != image() && competes(one) && since.firstStart(one) < oldest);
    }

    private boolean competes(Instance container) {
        return Target.DATABASE.isWantedBy(container.image()) == (target == Target.DATABASE);
    }

    private Stream<Instance> rivals(History since) {
        return since.newcomers().filter(this::competes);
    }

    /**
     * Returns true if such a container wins whatever its age: "as one Traefik would" choose, or as a written service
     * does.
     */
    private boolean isOutrankedBy(Image rival) {
        return isClosedBy(rival)
                || switch (label()) {
                    case TCP_ROUTER ->
                        rival.label != Image.Label.TCP_ROUTER
                                && (rival.label != Image.Label.OUTRIDER_HTTP || !image().hasAccessControl);

                    case HTTP_ROUTER ->
                        rival.label == Image.Label.CLIENT_CERTIFICATE
                                || (rival == Image.LOGIN_AT_PATH && target == Target.ADMIN_PAGE);
                    case CLIENT_CERTIFICATE, OUTRIDER_HTTP, OUTRIDER_TCP -> false;
                };
    }

    /** The stricter side wins, and a password comes before an allowlist. */
    private boolean isClosedBy(Image rival) {
        return rival.hasAccessControl
                && (!image().hasAccessControl
                        || (image() == Image.ADDRESS_LIST && rival.label == Image.Label.HTTP_ROUTER));
    }

    @Override
    public String toString() {
        return target + " at " + containers;
    }

    private Image image() {
        return containers.getFirst().image();
    }

    private Image.Label label() {
        return image().label;
    }
}
