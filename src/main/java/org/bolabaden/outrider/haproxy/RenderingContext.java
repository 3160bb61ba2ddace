package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.render.HaproxyModel;
import org.bolabaden.outrider.render.Ipv6Model;
import org.bolabaden.outrider.render.PreviousOutput;
import org.bolabaden.outrider.render.ServiceModel;
import org.bolabaden.outrider.render.TemplateModel;

/**
 * What the built-in templates for HAProxy take from where they are rendered: the user's settings in the file before
 * ({@link KeptSettings}), and whether ports can be bound for IPv6 as well.
 *
 * <p>A port on which another program listens for IPv6 is left to it for good, until a forced rendering: it may be gone for
 * its restart alone.
 */
public final class RenderingContext {
    private static final Pattern TAKEN = Pattern.compile("(?m)^# Another program listens on \\[::]:([0-9]+):");
    private static final Path IPV6 = Path.of("/proc/self/net/if_inet6");

    private final HaproxyNetwork network;
    private final HeldPorts held;

    /**
     * Nothing is read yet.
     *
     * @param worker the process id of HAProxy's worker; empty while it is not known
     * @param events is told of ports that cannot be bound
     */
    public RenderingContext(Supplier<OptionalLong> worker, EventSink events) {
        this.network = new HaproxyNetwork(worker);
        this.held = new HeldPorts(network, events);
    }

    /** The model with all that. */
    public TemplateModel complete(TemplateModel model, PreviousOutput earlier) {
        TemplateModel found = TemplateModel.complete(
                model, ipv6(model, earlier), KeptSettings.of(earlier, model.haproxy(), StandardUser.of(earlier)));
        return held.leftOut(found, earlier);
    }

    /** The services that were left out because another program holds their port. */
    List<Cause> causes(Instant now) {
        return held.causes(now);
    }

    private Ipv6Model ipv6(TemplateModel model, PreviousOutput earlier) {
        // Without IPv6 in the kernel a bind of it keeps HAProxy from starting.
        if (!Files.exists(IPV6)) {
            return new Ipv6Model(false, Set.of());
        }
        String before = earlier.file()
                .or(() -> earlier.kept().get().stream().findFirst())
                .orElse("");
        Set<Integer> ports = ports(model, earlier.input());
        Set<Integer> taken = earlier.force() ? new HashSet<>() : taken(before);
        ports.removeAll(taken);
        BindAddress.parse(before).stream()
                .filter(bind -> bind.host().equals("::"))
                .forEach(bind -> ports.remove(bind.port()));
        if (!ports.isEmpty()) {
            ports.retainAll(network.tables().map(RenderingContext::listeners).orElse(Set.of()));
            taken.addAll(ports);
        }
        return new Ipv6Model(true, taken);
    }

    /** Those that this text would bind for both families. A port of the other built-in file is held by HAProxy itself. */
    private static Set<Integer> ports(TemplateModel model, String input) {
        HaproxyModel haproxy = model.haproxy();
        Stream<String> http = Stream.of(
                        haproxy.httpBind(), haproxy.certificate().isEmpty() ? "" : haproxy.httpsBind())
                .filter(bind -> bind.startsWith(":") && !input.equals("builtin:haproxy-tcp"))
                .map(bind -> bind.substring(1));
        IntStream tcp = haproxy.tcpBind().isEmpty() && !input.equals("builtin:haproxy-http")
                ? model.tcp().stream()
                        .filter(service -> service.notBound().isEmpty())
                        .mapToInt(ServiceModel::port)
                : IntStream.empty();
        return IntStream.concat(http.mapToInt(Integer::parseInt), tcp)
                .boxed()
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<Integer> taken(String before) {
        return TAKEN.matcher(before)
                .results()
                .map(line -> Integer.valueOf(line.group(1)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The ports on which somebody listens for IPv6, by the kernel's tables of a network. */
    static Set<Integer> listeners(Path tables) {
        try {
            return listeners(Files.readAllLines(tables.resolve("tcp6")));
        } catch (IOException unreadable) {
            return Set.of();
        }
    }

    /** The same, from {@code tcp6}: address and port in hexadecimal digits, and state 0A for who listens. */
    static Set<Integer> listeners(List<String> table) {
        Set<Integer> ports = new HashSet<>();
        for (String line : table) {
            String[] fields = line.strip().split("\\s+", 5);
            // An IPv4 address in IPv6's form stands in nobody's way there.
            if (fields.length == 5 && fields[3].equals("0A") && !fields[1].startsWith("0000000000000000FFFF0000")) {
                ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
            }
        }
        return ports;
    }
}
