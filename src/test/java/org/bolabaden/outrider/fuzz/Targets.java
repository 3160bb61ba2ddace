package org.bolabaden.outrider.fuzz;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.importing.HostileImports;
import org.bolabaden.outrider.core.config.running.HostileFiles;
import org.bolabaden.outrider.core.haproxy.socket.HostileReplies;
import org.bolabaden.outrider.core.health.drain.HostileDrains;
import org.bolabaden.outrider.core.health.probe.engine.HostileResponses;
import org.bolabaden.outrider.core.health.sentinel.HostileSentinels;
import org.bolabaden.outrider.core.report.api.HostileRequests;
import org.bolabaden.outrider.features.alerts.send.HostileReceivers;
import org.bolabaden.outrider.features.certificates.store.HostileCertificates;
import org.bolabaden.outrider.features.distribution.git.HostileRepositories;
import org.bolabaden.outrider.features.dns.update.HostileProviders;
import org.bolabaden.outrider.features.fleet.peers.HostilePeers;
import org.bolabaden.outrider.features.fleet.peers.HostileStores;
import org.bolabaden.outrider.features.fleet.traefik.HostileTraefik;
import org.bolabaden.outrider.features.otlp.export.HostileHeaders;
import org.bolabaden.outrider.features.outputs.render.HostileTemplates;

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
