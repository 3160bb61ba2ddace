package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * What Docker says of one container. Pure.
 *
 * @param description a sentence for the operator. It has no age in it, so it changes only with the state
 */
public record ContainerState(Kind kind, String container, String description, Detail detail) {

    /** What else is known of a container that does not serve. */
    public enum Detail implements LowerCaseEnum {
        NONE,
        NEVER_STARTED,
        STARTING,
        PRUNED,
        /** It was removed, while the rest of its Compose project runs. */
        VANISHED,
        /** Its node was restored without it. */
        NOT_RESTORED
    }

    public ContainerState(Kind kind, String container, String description) {
        this(kind, container, description, Detail.NONE);
    }

    /** The field by which {@link ContainerTransitionTracker} marks a container that was killed, and not by Docker. */
    static final String KILLED_BY_OTHERS = "KilledByOthers";

    private static final Set<String> LISTED_AS_RUNNING = Set.of("", "running", "paused", "restarting", "stopping");
    private static final Pattern EXIT_CODE = Pattern.compile("\\((-?[0-9]{1,10})\\)");
    /**
     * A clean end, and the ends by SIGINT, SIGKILL and SIGTERM that {@code docker stop} and {@code docker kill} cause.
     */
    private static final Set<String> STOPPED_CODES = Set.of("", "0", "130", "137", "143");

    private static final int MAX_ERROR = 200;

    /** The states, in the order in which they count if several containers have the same labels. */
    public enum Kind {
        RUNS,
        /** The container runs, but is paused or does not pass its health check. */
        UNREADY,
        /** The container has ended by itself with an error, could not start, or was killed for lack of memory. */
        CRASHED,
        /** A program that starts containers on demand has stopped the container. */
        SLEEPS,
        STOPPED
    }

    /** Returns true if Docker would list the container without {@code --all}. */
    static boolean isRunning(JsonNode listed) {
        return LISTED_AS_RUNNING.contains(listed.path("State").asText());
    }

    /** Returns true if only the container's details tell why it does not run. */
    static boolean needsDetails(JsonNode listed) {
        String state = listed.path("State").asText();
        return (state.equals("restarting") || !isRunning(listed))
                && !exitCode(listed).equals("0");
    }

    static String exitCode(JsonNode listed) {
        return EXIT_CODE
                .matcher(listed.path("Status").asText())
                .results()
                .map(code -> code.group(1))
                .findFirst()
                .orElse("");
    }

    /**
     * Reads an entry of Docker's list.
     *
     * @param details {@code State} of {@code docker inspect}; a missing node if it is not known
     * @param stopped whether the container was told to stop
     */
    static ContainerState of(JsonNode listed, Container container, JsonNode details, boolean stopped) {
        String name = container.place();
        String says = "Docker says that " + name;
        String state = listed.path("State").asText();
        String code = exitCode(listed);
        boolean memory = details.path("OOMKilled").asBoolean();
        String error = PrintableText.line(details.path("Error").asText(), MAX_ERROR);
        String end = (code.isEmpty() ? "" : " with code " + code)
                + (memory ? ", killed for lack of memory (OOMKilled)" : "")
                + (error.isEmpty() ? "" : ": " + error);
        if (state.equals("restarting")) {
            return new ContainerState(Kind.CRASHED, name, says + " is restarting, after it exited" + end);
        }
        if (isRunning(listed)) {
            return ofRunning(listed, name, says);
        }
        Detail detail = state.equals("created") ? Detail.NEVER_STARTED : Detail.NONE;
        String description = says + (detail == Detail.NONE ? " exited" : " was created, and has not started") + end;
        if (memory || listed.has(KILLED_BY_OTHERS) || !error.isEmpty() || !(stopped || STOPPED_CODES.contains(code))) {
            return new ContainerState(Kind.CRASHED, name, description, detail);
        }
        boolean onDemand = container.label("sablier.enable").orElse("").equalsIgnoreCase("true");
        return new ContainerState(onDemand ? Kind.SLEEPS : Kind.STOPPED, name, description, detail);
    }

    private static ContainerState ofRunning(JsonNode listed, String name, String says) {
        if (listed.path("State").asText().equals("paused")) {
            return new ContainerState(Kind.UNREADY, name, says + " is paused");
        }
        return UnreadyContainer.of(listed)
                .map(unready -> new ContainerState(
                        Kind.UNREADY, name, unready.toString(), unready.starting() ? Detail.STARTING : Detail.NONE))
                .orElseGet(() -> new ContainerState(Kind.RUNS, name, says + " runs"));
    }

    /**
     * A running container whose own health check does not pass. Traefik has no router for such a container.
     *
     * @param starting true if the check has no verdict yet, false if it says unhealthy
     */
    public record UnreadyContainer(Container container, boolean starting) {

        static Optional<UnreadyContainer> of(JsonNode one) {
            Container container = ContainerListParser.container(one);
            boolean starting = container.health() == Container.Health.STARTING;
            return starting || container.health() == Container.Health.UNHEALTHY
                    ? Optional.of(new UnreadyContainer(container, starting))
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return "Docker calls " + container.place()
                    + (starting ? " starting: its health check has not passed yet" : " unhealthy");
        }
    }
}
