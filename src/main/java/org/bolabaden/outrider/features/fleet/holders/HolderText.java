package org.bolabaden.outrider.features.fleet.holders;

import org.bolabaden.outrider.core.config.routes.CopyPolicy;

/** Describes one holder for the operator. */
record HolderText(HolderStep step, HolderRecord holder) {
    static final String OUTVOTED = "the unreachable nodes may have activated another copy";
    static final String WAITS = "this node has just started, and waits for the others to report which copy"
            + " is active, for "
            + StoredHolders.MAX_WAIT.toSeconds() + " s at most";

    private static final String LABEL = "label every copy outrider.copies=pool if they share their data or need none";

    /** Returns the name of the service, or of the host. */
    String name() {
        if (!holder.place().isPort()) {
            return holder.place().host();
        }
        return holder.service().isEmpty() ? holder.id().application().name() : holder.service();
    }

    /** Returns the word for {@code outrider forget}: the name, or the port where several holders have had that name. */
    private String handle() {
        boolean shared = holder.place().isPort()
                && step.holders()
                        .filter(other -> !other.equals(holder)
                                && step.candidates().byPlace().containsKey(other.place()))
                        .anyMatch(other -> new HolderText(step, other).name().equalsIgnoreCase(name()));
        return shared ? holder.place().detail() : name();
    }

    boolean isCalled(String text) {
        return (holder.place().isPort() && holder.place().detail().equals(text))
                || (name().equalsIgnoreCase(text) && handle().equalsIgnoreCase(text));
    }

    String forget() {
        return "'outrider forget " + handle() + "'";
    }

    String description() {
        String what = holder.place().isPort() ? "that port" : "that name";
        return switch (holder.state()) {
            case HOLDS -> holder.id() + " has " + what;
            case REMOVED ->
                holder.id() + " served " + what
                        + " and was removed; to protect the data, no other copy takes over automatically";
            case FORGOTTEN ->
                holder.id() + " was released by 'outrider forget', and " + what
                        + " is reassigned as soon as exactly one container claims it";
            case UNDECIDED -> WAITS;
        };
    }

    /** Says why no other copy shares the holder's clients. */
    String whyAlone() {
        return step.candidates().copyPolicy(holder) == CopyPolicy.SINGLE
                ? "the labels say outrider.copies=single"
                : "the labels do not say outrider.copies=pool or one-at-a-time";
    }

    /** Says in one sentence why the container gets no clients, and how it would get them. */
    String whyRefused(HolderCandidate candidate) {
        boolean copy = holder.hasCopy(candidate);
        if (copy
                && step.candidates().copyPolicy(holder).standsIn()
                && !holder.place().isPort()) {
            return "one-at-a-time allows one project on each node: " + LABEL + ", or take one of the two down";
        }
        if (holder.state() != HolderRecord.State.HOLDS) {
            return description()
                    + (step.canBeForgotten(holder)
                            ? "; " + forget() + " moves its traffic to a waiting container"
                            : "");
        }
        String first = copy || !holder.place().isPort()
                ? LABEL
                : "choose another port with outrider.tcp=OTHER_PORT:CONTAINER_PORT";
        return step.canBeForgotten(holder)
                ? description() + ", also while it is down: " + first + ", or run " + forget() + " to move its traffic"
                : description() + ": " + first + ", or take that one down and run " + forget();
    }
}
