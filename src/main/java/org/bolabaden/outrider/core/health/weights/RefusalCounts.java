package org.bolabaden.outrider.core.health.weights;

/** Some requests, and how many of them did not get their page. Both are fractions once they have faded. Pure. */
record RefusalCounts(double refused, double requests) {
    static final RefusalCounts NONE = new RefusalCounts(0, 0);

    /** Counts the responses of 4xx and 5xx. A proxy's counters do not tell 429 from 404. */
    static RefusalCounts of(ServerTrafficSample sample) {
        return ofServerErrors(sample)
                .plus(new RefusalCounts((double) sample.times().rejections(), 0));
    }

    /** Counts the responses of 4xx among those below 500. */
    static RefusalCounts ofClientErrors(ServerTrafficSample sample) {
        return new RefusalCounts((double) sample.times().rejections(), (double) sample.answered());
    }

    /** Counts the responses of 5xx alone, whose rise many 404s would hide. */
    static RefusalCounts ofServerErrors(ServerTrafficSample sample) {
        long errors = sample.failed() + sample.excused();
        return new RefusalCounts((double) errors, (double) (sample.answered() + errors));
    }

    RefusalCounts plus(RefusalCounts other) {
        return new RefusalCounts(refused + other.refused, requests + other.requests);
    }

    /** Adds newer counts, and lets the older ones fade so that about {@code memory} requests are left. */
    RefusalCounts followedBy(RefusalCounts newer, double memory) {
        double kept = Math.exp(-newer.requests / memory);
        return new RefusalCounts(kept * refused, kept * requests).plus(newer);
    }

    /** Returns 0 without requests. */
    double share() {
        return requests > 0 ? Math.clamp(refused / requests, 0, 1) : 0;
    }

    /** Returns the share plus so many standard errors; 1 without requests. */
    double atMost(double errors) {
        double unseen = errors * errors / 3;
        return Math.min(1, (refused + errors * Math.sqrt(refused) + unseen) / (requests + unseen));
    }

    /** Returns the share less so many standard errors; 0 without requests. */
    double atLeast(double errors) {
        return Math.max(0, (refused - errors * Math.sqrt(refused * (1 - share()))) / (requests + 1));
    }
}
