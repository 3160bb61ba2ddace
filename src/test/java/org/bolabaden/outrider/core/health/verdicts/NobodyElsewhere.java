package org.bolabaden.outrider.core.health.verdicts;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;

/** A world in which every backend is on this machine, so that the isolation guard never acts. */
public record NobodyElsewhere() implements ReachabilityCheck {
    @Override
    public boolean isRemote(Backend backend, Optional<InetAddress> address) {
        return false;
    }

    @Override
    public List<String> witnesses() {
        return List.of();
    }

    @Override
    public void probe() {}

    @Override
    public void isolated(SuspectedPartition isolation) {}

    @Override
    public void ended(SuspectedPartition isolation, String why) {}
}
