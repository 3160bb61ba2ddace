package org.bolabaden.outrider.simulation.routing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/** One node: its containers, its proxies with their files, its state directory, and its Outrider while that runs. */
final class Machine {

    final NodeName name;
    final String address;
    final Configuration files;

    boolean on = true;
    boolean proxiesStalled;
    Optional<OutriderProcess> outrider = Optional.empty();
    StateDirectory state = new StateDirectory(0);
    ProxyDirectory written = ProxyDirectory.EMPTY;

    private final List<Instance> containers = new ArrayList<>();
    private final Set<Instance> covered = new HashSet<>();
    private TraefikConfig labels = TraefikLabels.of(List.of());
    private ProxyDirectory inTraefik = ProxyDirectory.EMPTY;
    private ProxyDirectory inHaproxy = ProxyDirectory.EMPTY;
    private TraefikConfig traefik = labels;

    Machine(int number, RoutingSchedule schedule) {
        this.name = NodeFiles.name(number);
        this.address = NodeFiles.address(number);
        this.files = NodeFiles.of(number, schedule);
    }

    List<Instance> containers() {
        return List.copyOf(containers);
    }

    void start(Instance container) {
        containers.add(container);
        listContainers();
    }

    void stop(Instance container) {
        containers.remove(container);
        listContainers();
    }

    private void listContainers() {
        labels = TraefikLabels.of(containers);
        traefik = inTraefik.beside(labels);
    }

    /** Returns what Traefik's API shows, without Outrider's own routers. */
    TraefikConfig labels() {
        return labels;
    }

    /** Returns everything by which Traefik routes now. */
    TraefikConfig traefik() {
        return traefik;
    }

    ProxyDirectory inTraefik() {
        return inTraefik;
    }

    ProxyDirectory inHaproxy() {
        return inHaproxy;
    }

    /** Returns true once Traefik has loaded files that Outrider wrote after it had seen this container. */
    boolean hasRoutersFor(Instance container) {
        return covered.contains(container);
    }

    /** Lets Traefik load its directory as it is now, and returns true if that has changed. */
    boolean loadTraefik() {
        if (!on || proxiesStalled || inTraefik.equals(written)) {
            return false;
        }
        inTraefik = written;
        traefik = inTraefik.beside(labels);
        covered.addAll(inTraefik.rendered().seen());
        return true;
    }

    /** Lets HAProxy take what was rendered last, and returns true if that has changed. */
    boolean loadHaproxy() {
        if (!on || proxiesStalled || inHaproxy.rendered().equals(written.rendered())) {
            return false;
        }
        inHaproxy = written;
        return true;
    }
}
