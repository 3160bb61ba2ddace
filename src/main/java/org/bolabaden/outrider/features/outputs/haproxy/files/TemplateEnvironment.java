package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.Ipv6Model;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Supplies what HAProxy's built-in templates take from the machine: the user's settings in the previous file
 * ({@link PreservedUserSettings}), and whether ports can also be bound for IPv6.
 *
 * <p>A port on which another program listens for IPv6 is left to that program until a forced rendering, because the
 * program may only be gone for a restart.
 */
public final class TemplateEnvironment {
    private static final String TAKEN_NOTE = "# Another program listens on [::]:";
    private static final Pattern TAKEN = Pattern.compile("(?m)^" + Pattern.quote(TAKEN_NOTE) + "([0-9]+):");
    private static final Path IPV6 = Path.of("/proc/self/net/if_inet6");

    private final NetworkNamespaceCheck network;
    private final OccupiedPorts occupiedPorts;

    /**
     * Creates the environment without reading anything.
     *
     * @param worker the process id of HAProxy's worker; empty while it is not known
     * @param events is told of ports that cannot be bound
     */
    public TemplateEnvironment(Supplier<OptionalLong> worker, EventSink events) {
        this.network = new NetworkNamespaceCheck(worker);
        this.occupiedPorts = new OccupiedPorts(network, events);
    }

    /** Adds the user's settings and the IPv6 state to the model, and leaves out the ports that other programs hold. */
    public TemplateModel complete(TemplateModel model, PreviousOutput previous) {
        TemplateModel found = TemplateModel.complete(
                model,
                ipv6(model, previous),
                PreservedUserSettings.of(previous, model.haproxy(), DefaultWorkerUser.of(previous)));
        return occupiedPorts.leftOut(found, previous);
    }

    /** The services that were left out because another program holds their port. */
    List<Cause> causes() {
        return occupiedPorts.causes();
    }

    private Ipv6Model ipv6(TemplateModel model, PreviousOutput previous) {
        // If the kernel has no IPv6, an IPv6 bind keeps HAProxy from starting.
        if (!Files.exists(IPV6)) {
            return new Ipv6Model(false, Set.of());
        }
        String before = previous.file()
                .or(() -> previous.kept().get().stream().findFirst())
                .orElse("");
        Set<Integer> ports = ports(model, previous.input());
        Set<Integer> taken = previous.force() ? new HashSet<>() : taken(before);
        ports.removeAll(taken);
        BindAddress.parse(before).stream()
                .filter(bind -> bind.host().equals("::"))
                .forEach(bind -> ports.remove(bind.port()));
        if (!ports.isEmpty()) {
            ports.retainAll(network.tables().map(TemplateEnvironment::listeners).orElse(Set.of()));
            taken.addAll(ports);
        }
        return new Ipv6Model(true, taken);
    }

    /**
     * Returns the ports that the given template binds for both IPv4 and IPv6. The ports of the other built-in template
     * (HTTP or TCP) are left out, since HAProxy itself holds them.
     */
    private static Set<Integer> ports(TemplateModel model, String input) {
        HaproxyModel haproxy = model.haproxy();
        Stream<String> http = Stream.of(
                        haproxy.httpBind(), haproxy.certificate().isEmpty() ? "" : haproxy.httpsBind())
                .filter(bind -> bind.startsWith(":") && !input.equals("builtin:haproxy-tcp"))
                .map(bind -> bind.substring(1));
        IntStream tcp = !input.equals("builtin:haproxy-http")
                ? model.tcp().stream()
                        .filter(service -> service.notBound().isEmpty())
                        .mapToInt(ServiceModel::port)
                        .filter(port -> haproxy.tcpBind().isEmpty()
                                || haproxy.publicPorts().contains(port))
                : IntStream.empty();
        return IntStream.concat(http.mapToInt(Integer::parseInt), tcp)
                .boxed()
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<Integer> taken(String before) {
        // A plain search is many times quicker in a large file, and few files have such a note.
        return TAKEN.matcher(before.contains(TAKEN_NOTE) ? before : "")
                .results()
                .map(line -> Integer.valueOf(line.group(1)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the ports with an IPv6 listener, from the kernel's tables of a network namespace. */
    static Set<Integer> listeners(Path tables) {
        try {
            return listeners(Files.readAllLines(tables.resolve("tcp6")));
        } catch (IOException unreadable) {
            return Set.of();
        }
    }

    /**
     * Returns the listening ports in the lines of {@code tcp6}, where ports are hexadecimal and state 0A means LISTEN.
     */
    static Set<Integer> listeners(List<String> table) {
        Set<Integer> ports = new HashSet<>();
        for (String line : table) {
            String[] fields = line.strip().split("\\s+", 5);
            // A listener on an IPv4-mapped address does not block an IPv6 bind.
            if (fields.length == 5 && fields[3].equals("0A") && !fields[1].startsWith("0000000000000000FFFF0000")) {
                ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
            }
        }
        return ports;
    }
}
