package org.bolabaden.outrider.cli.offline;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainFile;
import org.bolabaden.outrider.core.health.drain.DrainJson;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.support.json.JsonRecordCodec;

/** Gets the drains for a command that makes a plan: from the running sidecar, or else from the state directory. */
public final class CurrentDrainsLoader {
    private CurrentDrainsLoader() {}

    public static Drains ask(SidecarClient sidecar, NodeSettings settings) throws IOException {
        JsonNode response;
        try {
            response = sidecar.get("/api/v1/drains");
        } catch (SidecarClient.NotRunningException notRunning) {
            return kept(settings);
        }
        try {
            List<Drain> drains = new ArrayList<>();
            response.forEach(
                    one -> drains.add(JsonRecordCodec.read(one, DrainJson.class).toDrain(settings.node())));
            return new Drains(drains);
        } catch (IllegalArgumentException foreign) {
            throw new IOException("the sidecar's list of drains cannot be read: " + foreign.getMessage(), foreign);
        }
    }

    /** Returns the saved drains that would be in force if the sidecar started now. */
    public static Drains kept(NodeSettings settings) throws IOException {
        return DrainFile.in(settings.stateDir()).read(settings.node()).drains().at(Instant.now());
    }
}
