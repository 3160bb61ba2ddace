package org.bolabaden.outrider.fleet.holders;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.values.NodeName;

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

    /** Says why no other copy shares the holder's clients, and how to change that. */
    String whyAlone() {
        if (step.candidates().copyPolicy(holder) != CopyPolicy.OWN_DATA) {
            return "the labels say outrider.copies=single";
        }
        return whereTheDataIs() + "; label every copy outrider.copies=pool if they share their data or need none";
    }

    /** The holder may have no mount, and a copy's mounts are known only on its own node. */
    private String whereTheDataIs() {
        if (!holder.data().isEmpty()) {
            return keeps(holder.node(), holder.data());
        }
        return step.candidates()
                .copiesOf(holder)
                .filter(copy -> copy.copyPolicy() == CopyPolicy.OWN_DATA)
                .findFirst()
                .map(copy -> keeps(copy.node(), copy.data()))
                .orElseGet(() -> keeps(holder.node(), OwnData.NONE));
    }

    private static String keeps(NodeName node, OwnData data) {
        return "the copy on " + node + " keeps its data in " + data.description();
    }

    String whyEmpty() {
        return holder.id() + " had its data in " + holder.data().description()
                + ", and its successor has an empty or another volume there";
    }

    String whyRefused(HolderCandidate candidate) {
        if (step.onlyEmptyCopy(holder).equals(Optional.of(candidate))) {
            return whyEmpty() + "; " + forget() + " gives it the clients";
        }
        if (step.canBeForgotten(holder)) {
            return description() + (holder.hasEnded() ? "" : ", also while it is down") + "; " + forget()
                    + " moves its traffic to a waiting container" + byMounts();
        }
        if (holder.state() != HolderRecord.State.HOLDS) {
            return description();
        }
        return description()
                + (holder.place().isPort() && !holder.hasCopy(candidate)
                        ? "; choose another port with outrider.tcp=OTHER_PORT:CONTAINER_PORT"
                        : ", and " + whyAlone());
    }

    /** Returns a clause on the mount that has decided; empty if a label has. */
    String byMounts() {
        return step.candidates().copyPolicy(holder) == CopyPolicy.OWN_DATA ? "; " + whyAlone() : "";
    }
}
