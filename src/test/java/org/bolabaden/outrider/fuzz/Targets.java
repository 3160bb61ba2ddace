package org.bolabaden.outrider.fuzz;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.apply.certificates.HostileCertificates;
import org.bolabaden.outrider.apply.dns.update.HostileProviders;
import org.bolabaden.outrider.apply.haproxy.socket.HostileReplies;
import org.bolabaden.outrider.apply.render.HostileTemplates;
import org.bolabaden.outrider.cli.importing.HostileImports;
import org.bolabaden.outrider.config.distribution.HostileRepositories;
import org.bolabaden.outrider.config.registry.running.HostileFiles;
import org.bolabaden.outrider.fleet.peers.HostilePeers;
import org.bolabaden.outrider.fleet.peers.HostileStores;
import org.bolabaden.outrider.fleet.traefik.HostileTraefik;
import org.bolabaden.outrider.health.drain.HostileDrains;
import org.bolabaden.outrider.health.probe.engine.HostileResponses;
import org.bolabaden.outrider.health.sentinel.HostileSentinels;
import org.bolabaden.outrider.report.api.HostileRequests;
import org.bolabaden.outrider.report.notify.send.HostileReceivers;
import org.bolabaden.outrider.report.otlp.HostileHeaders;

/** Every parser that meets bytes from outside; a new one is to be added to the list of its package. */
final class Targets {
    private Targets() {}

    /**
     * All of them.
     *
     * @param scratch where they may write files
     */
    static List<Target> all(Path scratch) throws Exception {
        List<Target> all = new ArrayList<>();
        all.addAll(HostileFiles.targets(scratch));
        all.addAll(HostileTemplates.targets(scratch));
        all.addAll(HostileReplies.targets());
        all.addAll(HostileTraefik.targets(scratch));
        all.addAll(HostileResponses.targets(scratch));
        all.addAll(HostileSentinels.targets(scratch));
        all.addAll(HostilePeers.targets(scratch));
        all.addAll(HostileStores.targets());
        all.addAll(HostileImports.targets());
        all.addAll(HostileDrains.targets(scratch));
        all.addAll(HostileRequests.targets(scratch));
        all.addAll(HostileRepositories.targets());
        all.addAll(HostileProviders.targets(scratch));
        all.addAll(HostileReceivers.targets(scratch));
        all.addAll(HostileHeaders.targets(scratch));
        all.addAll(HostileCertificates.targets());
        return all;
    }
}
