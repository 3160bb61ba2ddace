package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;

/** One server's results and its share, as the {@link WeightController} describes them. All times are seconds. */
final class ServerWeightState {
    private static final double NEEDED_AFTER = 4;
    // So many waiting requests beyond twice the usual number are a backlog, which leaves a server this share.
    private static final double BACKLOG = 3;
    private static final int BACKLOG_PERCENT = 25;
    private static final double WITH_A_BACKLOG = 0.4;
    // Slowness that is over within this time and this many requests was a passing queue.
    private static final double PASSING = 12;
    private static final double PASSING_REQUESTS = 50;
    // The change of the share for each second of advantage. It damps the share where the proxy tells of no queues.
    private static final double DAMPING = 0.1;
    // Beside one other server, a suspect gets a twelfth of the requests.
    private static final double TRIAL_SHARE = 0.09;
    private static final double TRIAL_FAILURES = 0.25;
    // Each change is a new plan, so a smaller one than this factor is not passed on.
    private static final double MIN_CHANGE = 1.2;
    // The others have room for all clients of a server that deserves no more than this.
    private static final double SPARED = 0.15;
    // A server rests for its latency only if it takes this many times as long as its peers, or more where
    // the requests are very unequal.
    private static final double SEVERAL_TIMES = 3;
    // The figures in the reason are at most this old.
    private static final double REASON_MAX_AGE = 10;

    private final ServerLatencyTracker times = new ServerLatencyTracker();
    private final ServerErrorRateTracker errors = new ServerErrorRateTracker();
    private final ServerQueueEstimator queue = new ServerQueueEstimator();
    private final WarmUp warmUp = new WarmUp();
    private double usualWhileWhole = Double.POSITIVE_INFINITY;
    private double loweredFor;
    private double reportedFor;
    private boolean provenSlow;
    private boolean slow;
    private boolean failing;
    private WeightFeedbackLoop loop = new WeightFeedbackLoop();
    private Optional<ReducedWeight> lowered = Optional.empty();

    ServerLatencyTracker times() {
        return times;
    }

    ServerErrorRateTracker errors() {
        return errors;
    }

    ServerQueueEstimator queue() {
        return queue;
    }

    /** Returns true if the server has been lowered for a while, and the others have no room for all its clients. */
    boolean isNeeded() {
        return loweredFor > NEEDED_AFTER && loop.level() > 0.2;
    }

    WarmUp warmUp() {
        return warmUp;
    }

    boolean isWhole() {
        return loop.isWhole();
    }

    double share() {
        return loop.share();
    }

    /** Returns the time that this server has shown to be possible, now or before it lost weight. */
    double provenTime() {
        return Math.min(usualWhileWhole, times.steady());
    }

    Optional<ReducedWeight> lowered() {
        return lowered;
    }

    /**
     * What holds for all servers of the pool in one step.
     *
     * @param trickle the share that still brings enough requests to learn from
     * @param caution by how many times more evidence than usual a server counts as slow
     * @param fullRate the requests a second at a server with its whole share
     * @param shedding whether any server sheds load
     */
    record Step(
            WeightController.Rules rules,
            double trickle,
            double fullRate,
            double caution,
            boolean shedding,
            double elapsed,
            double delay) {}

    /**
     * Moves the share towards what the server deserves.
     *
     * @return true if the server had been taken for slow, and that has passed within seconds
     */
    boolean adjust(PoolRequestTotals peers, Optional<String> suspicion, Step step) {
        slow = step.rules().slowFloor().isPresent() && times.isKnown() && peers.hasTime() && (provenSlow || slow);
        failing =
                step.rules().errors() && peers.requests() >= 1 && (errors.provesWorseThan(peers.failing()) || failing);
        if (loop.isWhole() && !(peers.hasWholeShare() && (slow || failing || suspicion.isPresent()))) {
            warmUp.whole(step.elapsed());
            usualWhileWhole = times.usual();
            Optional<ReducedWeight> relieved = forBacklog(peers, step);
            restore();
            lowered = relieved;
            return false;
        }
        double failures =
                Math.max(suspicion.isPresent() ? TRIAL_FAILURES : 0, failing ? errors.rate() - 2 * peers.failing() : 0);
        RequestCost cost = RequestCost.of(slow ? times.mean() : peers.time(), failures, peers);
        warmUp.lowered(slow && failures <= 0, times.steady(), step.elapsed());
        move(cost, suspicion.isPresent(), step);
        if (isWhole()) {
            boolean passing = slow && lowered.isPresent() && loweredFor < PASSING + PASSING_REQUESTS / step.fullRate();
            restore();
            return passing;
        }
        reportedFor += step.elapsed();
        boolean rests = rests(cost, step);
        if (hasMoved() || rests != isResting() || (lowered.isPresent() && reportedFor >= REASON_MAX_AGE)) {
            ReducedWeight.Ground ground = ground(cost, suspicion);
            lowered = Optional.of(new ReducedWeight(
                    new Percent(Math.clamp(Math.round(100 * share()), 1, 99)),
                    evidence(ground, cost.peers(), suspicion),
                    Optional.of(Duration.ofMillis(Math.round(1e3 / Math.max(step.fullRate(), 1e-3))))
                            .filter(_ -> rests),
                    ground));
            reportedFor = 0;
        }
        return false;
    }

    /** A suspicion is no reason for a rest, since long polls raise one too. A rest lasts until the share rises. */
    private boolean rests(RequestCost cost, Step step) {
        double spared = Math.max(SPARED, MIN_CHANGE * minShare(cost.isMostlyFailures(), step));
        PoolRequestTotals peers = cost.peers();
        double farSlower = Math.max(SEVERAL_TIMES, peers.scatter()) * (peers.time() + PoolRequestTotals.NEGLIGIBLE);
        boolean proven = failing || (slow && times.steady() >= farSlower);
        return step.rules().rests()
                && peers.whole() >= ReducedWeight.OTHERS_FOR_A_REST
                && (isResting() ? share() <= MIN_CHANGE * spared : proven && share() <= spared);
    }

    private boolean isResting() {
        return lowered.flatMap(ReducedWeight::rest).isPresent();
    }

    /**
     * A server that carries another's load has less room for a pause. So it sheds a backlog without evidence, until
     * that is gone.
     */
    private Optional<ReducedWeight> forBacklog(PoolRequestTotals peers, Step step) {
        double backlog = queue.beyond(2 * step.fullRate() * peers.unloaded()) - 2 * Math.max(0, peers.queue());
        boolean comparable = step.shedding() && times.isKnown() && peers.hasTime();
        return step.rules()
                .slowFloor()
                .filter(_ -> comparable && backlog > (lowered.isPresent() ? BACKLOG / 2 : BACKLOG))
                .map(floor -> new ReducedWeight(
                        new Percent(Math.clamp(floor.points(), BACKLOG_PERCENT, 99)),
                        "it has more pending requests than the other servers"));
    }

    /**
     * A backlog that the peers do not have is a second witness of slowness, except where very unequal requests make
     * queues come and go.
     */
    private double caution(PoolRequestTotals peers, Step step) {
        boolean backlog = queue.beyond(2 * step.fullRate() * peers.time()) >= 2;
        return backlog && peers.scatter() < 1.2 && step.caution() < 1.5 ? WITH_A_BACKLOG : step.caution();
    }

    private void move(RequestCost cost, boolean atOnce, Step step) {
        WeightFeedbackLoop.Pull pull = new WeightFeedbackLoop.Pull(
                warmUp.isOn() ? Math.max(cost.deserved(), WarmUp.SHARE) : cost.deserved(),
                minShare(cost.isMostlyFailures(), step),
                relief(cost, step) + (warmUp.isOn() ? 0 : DAMPING * cost.advantage()),
                Math.max(1, 2 * (step.delay() + cost.peers().time())));
        if (atOnce) {
            loop.cut(pull);
        }
        loop.follow(pull, step.elapsed());
        loweredFor += step.elapsed();
    }

    /**
     * Returns the change of the share that evens out its queue and its peers' within two steps. Its own queue counts
     * only up to what arrives in 0.4 s, so that a hopeless server does not drown the others.
     */
    private double relief(RequestCost cost, Step step) {
        PoolRequestTotals peers = cost.peers();
        double expected = step.fullRate()
                * (warmUp.isOn() ? warmUp.coldTime() : Math.min(peers.unloaded(), loop.level() * cost.time()));
        double own = Math.min(queue.beyond(expected), Math.max(4, 0.4 * step.fullRate()));
        // The number of open requests varies by its square root even without a queue. That must not stir a trickle.
        double chance = 0.7 * Math.sqrt(step.fullRate() * peers.unloaded()) * Math.max(0, 1 - 4 * loop.level());
        return (peers.queue() - Math.clamp(peers.queue(), 0, chance) - own)
                / Math.max(6, step.fullRate() * (2 * step.delay() + peers.unloaded() / 2));
    }

    private ReducedWeight.Ground ground(RequestCost cost, Optional<String> suspicion) {
        if (cost.isMostlyFailures()) {
            return suspicion.isPresent() ? ReducedWeight.Ground.ON_TRIAL : ReducedWeight.Ground.FAILING;
        }
        return slow && cost.deserved() < 1 ? ReducedWeight.Ground.SLOW : ReducedWeight.Ground.RETURNING;
    }

    private String evidence(ReducedWeight.Ground ground, PoolRequestTotals peers, Optional<String> suspicion) {
        return switch (ground) {
            case ON_TRIAL -> suspicion.orElseThrow();
            case FAILING ->
                Math.max(1, Math.round(100 * errors.rate())) + "% of its requests fail, while the others fail "
                        + Math.round(100 * peers.failing()) + "%";
            case SLOW ->
                "slow: " + millis(times.mean()) + ", the others " + millis(peers.time())
                        + (warmUp.isOn() ? "; it gets clients to warm up after its start" : "");
            case RETURNING, OTHER -> "its weight is being restored gradually";
        };
    }

    private double minShare(boolean byFailures, Step step) {
        return byFailures || !slow
                ? Math.min(step.trickle(), TRIAL_SHARE)
                : Math.max(
                        step.trickle(), step.rules().slowFloor().orElseThrow().points() / 100.0);
    }

    /** Restores a server that is compared with no other. */
    void leaveAlone() {
        provenSlow = false;
        restore();
    }

    /** Gives the server its whole weight. */
    void restore() {
        loop = new WeightFeedbackLoop();
        slow = false;
        loweredFor = 0;
        failing = false;
        lowered = Optional.empty();
    }

    private boolean hasMoved() {
        double share = share();
        double reported = lowered.map(last -> last.percent().points() / 100.0).orElse(1.0);
        return Math.max(share / reported, reported / share) >= MIN_CHANGE && Math.abs(share - reported) >= 0.015;
    }

    static String millis(double seconds) {
        return Math.round(1e3 * seconds) + " ms";
    }

    /** Weighs the last reading, whether or not the server may lose weight for it. */
    void compare(PoolRequestTotals peers, Step step) {
        provenSlow = times.isKnown() && peers.hasTime() && times.provesSlowerThan(peers, caution(peers, step));
    }

    /** Returns true if its own requests say that it is slower than its peers. */
    boolean isSlow() {
        return (provenSlow && times.isKnown())
                || lowered.filter(part -> part.ground() == ReducedWeight.Ground.SLOW)
                        .isPresent();
    }
}
