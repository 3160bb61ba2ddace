package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a port that is bound without an address also listens for IPv6.
 *
 * @param present whether this machine has IPv6
 * @param taken ports on which another program listens for IPv6
 */
@RegisterForReflection
public record Ipv6Model(boolean present, Set<Integer> taken) implements DocumentedTemplateType {
    static final Ipv6Model NONE = new Ipv6Model(false, Set.of());

    public Ipv6Model {
        taken = Collections.unmodifiableSet(new TreeSet<>(taken));
    }

    // IPv4 and IPv6 get a socket each, so that net.ipv6.bindv6only does not matter and IPv4 clients keep their plain
    // addresses.
    List<String> binds(String bind) {
        boolean both = present && bind.startsWith(":") && !taken.contains(Integer.parseInt(bind.substring(1)));
        return both ? List.of(bind, "[::]" + bind + " v6only") : List.of(bind);
    }
}
