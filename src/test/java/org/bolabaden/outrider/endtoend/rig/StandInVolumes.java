package org.bolabaden.outrider.endtoend.rig;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The volumes of a {@link StandInDocker}, and their events. A volume outlives the containers that mount it. */
public final class StandInVolumes {
    private final Map<String, Volume> volumes = new ConcurrentSkipListMap<>();
    private final Consumer<Map<String, Object>> events;

    StandInVolumes(Consumer<Map<String, Object>> events) {
        this.events = events;
    }

    /** Does nothing if a volume has that name, as {@code docker volume create}. */
    public void create(Volume volume) {
        if (volumes.putIfAbsent(volume.name(), volume) == null) {
            events.accept(volume.event("create", Map.of()));
        }
    }

    public void remove(String name) {
        events.accept(volumes.remove(name).event("destroy", Map.of()));
    }

    void createMissing(Container container) {
        mountsOf(container).forEach(mount -> create(Volume.local(mount.source())));
    }

    void mount(Container container) {
        mountsOf(container)
                .forEach(mount -> announce(
                        mount,
                        "mount",
                        Map.of(
                                "container", container.id(),
                                "destination", mount.destination(),
                                "propagation", "",
                                "read/write", Boolean.toString(mount.writable()))));
    }

    void unmount(Container container) {
        mountsOf(container).forEach(mount -> announce(mount, "unmount", Map.of("container", container.id())));
    }

    private void announce(Mount mount, String action, Map<String, String> attributes) {
        events.accept(volumes.get(mount.source()).event(action, attributes));
    }

    private static Stream<Mount> mountsOf(Container container) {
        return container.mounts().stream().filter(Mount::isVolume);
    }

    /** Answers {@code /volumes} and {@code /volumes/NAME}. */
    Optional<Map<String, Object>> answer(String path) {
        return path.equals("/volumes")
                ? Optional.of(Map.of(
                        "Volumes",
                        volumes.values().stream().map(Volume::described).toList()))
                : Optional.ofNullable(volumes.get(path.replaceFirst("^/volumes/", "")))
                        .map(Volume::described);
    }
}
