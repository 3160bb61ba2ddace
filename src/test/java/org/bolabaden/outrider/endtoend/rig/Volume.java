package org.bolabaden.outrider.endtoend.rig;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/** A volume as Docker's API describes it. */
public record Volume(String name, String driver, Map<String, String> options, Instant created) {
    public static Volume local(String name) {
        return new Volume(name, "local", Map.of(), Instant.now());
    }

    public static Volume nfs(String name) {
        Map<String, String> options = Map.of("type", "nfs", "o", "addr=nas.example.org,rw", "device", ":/" + name);
        return new Volume(name, "local", options, Instant.now());
    }

    public Volume createdAt(Instant then) {
        return new Volume(name, driver, options, then);
    }

    static String mountpoint(String name) {
        return "/var/lib/docker/volumes/" + name + "/_data";
    }

    /** Its entry in {@code /volumes}. Docker gives whole seconds, and null for no labels or options. */
    Map<String, Object> described() {
        Map<String, Object> entry = new HashMap<>(Map.of(
                "Name",
                name,
                "Driver",
                driver,
                "Mountpoint",
                mountpoint(name),
                "Scope",
                "local",
                "CreatedAt",
                created.truncatedTo(ChronoUnit.SECONDS).toString()));
        entry.put("Labels", name.matches("[0-9a-f]{64}") ? Map.of("com.docker.volume.anonymous", "") : null);
        entry.put("Options", options.isEmpty() ? null : options);
        return entry;
    }

    Map<String, Object> event(String action, Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        all.put("driver", driver);
        return Map.of("Type", "volume", "Action", action, "Actor", Map.of("ID", name, "Attributes", all));
    }
}
