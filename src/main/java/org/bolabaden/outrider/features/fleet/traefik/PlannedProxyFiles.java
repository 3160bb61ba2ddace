package org.bolabaden.outrider.features.fleet.traefik;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The small files that a plan wants beside the outputs.
 *
 * @param outputs the files that built-in templates render for Traefik
 * @param routers the content of each file; empty if it is to be removed. A file that is not named stays as it is
 * @param caCopy empty if no PROXY hop needs them
 * @param drain empty to leave that file as it is
 */
public record PlannedProxyFiles(
        List<Path> outputs,
        Map<OutriderOwnedRouterFile, Optional<OutriderOwnedRouters>> routers,
        Optional<CaCopy> caCopy,
        Optional<DrainFlag> drain) {

    /** Leaves all files as they are. */
    public static final PlannedProxyFiles NONE = new PlannedProxyFiles(List.of(), Map.of(), Optional.empty());

    /** HAProxy's copy of the certificates in {@code discovery.ca_file}. */
    public record CaCopy(Path file, String pem) {}

    /** The file that exists while this node is drained. keepalived follows it, also while Outrider is stopped. */
    public record DrainFlag(Path file, boolean drained) {
        public static Path in(Path stateDirectory) {
            return stateDirectory.resolve("drained");
        }
    }

    /** Creates the files of a routing decision, which knows no drains. */
    public PlannedProxyFiles(
            List<Path> outputs,
            Map<OutriderOwnedRouterFile, Optional<OutriderOwnedRouters>> routers,
            Optional<CaCopy> caCopy) {
        this(outputs, routers, caCopy, Optional.empty());
    }

    /** Returns these files with the one in the state directory that says whether this node is drained. */
    public PlannedProxyFiles withDrain(Path stateDirectory, boolean drained) {
        return new PlannedProxyFiles(
                outputs, routers, caCopy, Optional.of(new DrainFlag(DrainFlag.in(stateDirectory), drained)));
    }

    /** Returns true if no file is wanted, and no router can lie beside an output. */
    public boolean isEmpty() {
        return outputs.isEmpty()
                && caCopy.isEmpty()
                && drain.filter(DrainFlag::drained).isEmpty();
    }

    /** Prints the routers, in the order in which their files are written. */
    public Map<OutriderOwnedRouterFile, Optional<String>> texts() {
        Map<OutriderOwnedRouterFile, Optional<String>> texts = new EnumMap<>(OutriderOwnedRouterFile.class);
        routers.forEach((file, content) -> texts.put(file, content.map(OutriderOwnedRouters::text)));
        return texts;
    }
}
