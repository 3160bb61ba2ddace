package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The owner of a fleet while he makes one {@link UserError} on its second node and fixes it. Closing takes back what he
 * has left.
 */
public final class ErringOwner implements AutoCloseable {
    private final Fleet fleet;
    private final Optional<UserErrorFleet> whole;
    private final String name;
    private final Map<String, Container> containers = new HashMap<>();
    private final List<String> hosts = new ArrayList<>();
    private final Deque<Runnable> leftovers = new ArrayDeque<>();
    private String edited;
    private Optional<WebServer> application = Optional.empty();

    /**
     * Begins with no container.
     *
     * @param whole empty for a fleet without public DNS, CA and Redis
     */
    public ErringOwner(Fleet fleet, Optional<UserErrorFleet> whole, String name) {
        this.fleet = fleet;
        this.whole = whole;
        this.name = name;
        edited = name;
    }

    public Fleet fleet() {
        return fleet;
    }

    UserErrorFleet whole() {
        return whole.orElseThrow(() -> new IllegalStateException(name + " needs the fleet of LongMistakes"));
    }

    public FleetNode node() {
        return fleet.node(2);
    }

    String host() {
        return name + ".example.org";
    }

    /** The hosts that must be served in the end. */
    List<String> hosts() {
        return hosts;
    }

    /** Publishes the error's host and starts its container, with a right rule unless a label replaces it. */
    void deploy(String... labels) {
        deploy(UnaryOperator.identity(), labels);
    }

    void deploy(UnaryOperator<Container> change, String... labels) {
        publish(name);
        deployUnpublished(change, labels);
    }

    void deployUnpublished(UnaryOperator<Container> change, String... labels) {
        hosts.add(host());
        List<String> usual = List.of("traefik.enable=true", "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)");
        run(change.apply(
                container(name, Stream.concat(usual.stream(), Stream.of(labels)).toArray(String[]::new))));
    }

    /**
     * Describes a container. In its labels, {@code %1$s} is the error's name, and a name without a value removes a
     * label.
     */
    Container container(String called, String... labels) {
        Map<String, String> all = new HashMap<>();
        for (String label : labels) {
            String[] parts = label.formatted(name).split("=", 2);
            all.compute(parts[0], (_, _) -> parts.length == 2 ? parts[1] : null);
        }
        return new Container(called, URI.create(node().container(called)).getHost(), all);
    }

    /** Creates the container anew, as {@code docker compose up} does after an edit. */
    public void run(Container container) {
        if (containers.put(container.name(), container) == null) {
            afterwards(() -> node().docker().remove(container.name()));
        }
        node().docker().run(container);
    }

    /** Gives a host of the zone a record for each node, where the fleet has a zone. */
    void publish(String label) {
        whole.ifPresent(all -> all.setRecords(
                label, fleet.nodes().stream().map(FleetNode::publicAddress).toList()));
    }

    /** Publishes one more host that must be served in the end. */
    void alsoServe(String label) {
        publish(label);
        hosts.add(label + ".example.org");
    }

    /** From now on the edits concern that container. */
    ErringOwner turnTo(String container) {
        assertThat(containers).containsKey(container);
        edited = container;
        return this;
    }

    void change(UnaryOperator<Container> change) {
        run(change.apply(containers.get(edited)));
    }

    void relabel(Consumer<Map<String, String>> change) {
        Map<String, String> labels = new HashMap<>(containers.get(edited).labels());
        change.accept(labels);
        change(container -> container.labelled(labels));
    }

    void renameLabels(String part, String replacement) {
        relabel(labels -> Map.copyOf(labels).forEach((label, value) -> {
            labels.remove(label);
            labels.put(label.replace(part, replacement), value);
        }));
    }

    /** Ends the application that this method has started before, and starts one at that address. */
    void restartApplication(InetSocketAddress address) {
        application.ifPresent(WebServer::close);
        WebServer started = node().serveContainers(address);
        application = Optional.of(started);
        afterwards(started::close);
    }

    /** Sends a command to a Redis or a Sentinel, with the fleet's password in place of PASSWORD. */
    void send(String address, int port, String command) {
        assertThat(whole().redis(address, port, command.replace("PASSWORD", whole().redisPassword())))
                .as(command)
                .matches("(?s)(OK|\\d+)\\s*");
    }

    /** Takes a change back when the error is over, whether it was fixed or not. The latest change comes first. */
    void afterwards(Runnable undo) {
        leftovers.push(undo);
    }

    @Override
    public void close() {
        leftovers.forEach(Runnable::run);
    }
}
