package org.bolabaden.outrider.fleet.holders;

/** Describes one holder for the operator. */
record HolderText(HolderStep step, HolderRecord holder) {
    static final String OUTVOTED = "the unreachable nodes may have activated another copy";
    static final String WAITS = "this node has just started, and waits for the others to report which copy"
            + " is active, for "
            + StoredHolders.MAX_WAIT.toSeconds() + " s at most";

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

    String whyRefused(HolderCandidate candidate) {
        if (step.canBeForgotten(holder)) {
            return description() + (holder.hasEnded() ? "" : ", also while it is down") + "; " + forget()
                    + " moves its traffic to a waiting container";
        }
        if (holder.state() != HolderRecord.State.HOLDS) {
            return description();
        }
        return description()
                + (holder.place().isPort() && !holder.hasCopy(candidate)
                        ? "; choose another port with outrider.tcp=OTHER_PORT:CONTAINER_PORT"
                        : ", and the labels say outrider.copies=single");
    }
}
