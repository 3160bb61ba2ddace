package org.bolabaden.outrider.features.fleet.traefik;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;

/**
 * Takes the fingerprints of the user's dynamic configuration files every second. The directories are listed again only
 * when one of them has changed. Not thread-safe.
 */
final class DynamicFileFingerprints {
    private final Map<Path, FileAttributesFingerprint> directories = new HashMap<>();
    private List<Template> listedFor = List.of();
    private List<Path> files = List.of();
    private boolean settled;

    Map<Path, FileAttributesFingerprint> take(List<Template> templates, Instant now) {
        if (!settled || !templates.equals(listedFor) || hasChangedDirectory()) {
            list(templates, now);
        }
        Map<Path, FileAttributesFingerprint> all = HashMap.newHashMap(files.size());
        files.forEach(file -> all.put(file, FileAttributesFingerprint.of(file)));
        return all;
    }

    private boolean hasChangedDirectory() {
        for (var known : directories.entrySet()) {
            if (!known.getValue().equals(FileAttributesFingerprint.of(known.getKey()))) {
                return true;
            }
        }
        return false;
    }

    private void list(List<Template> templates, Instant now) {
        directories.clear();
        files = DynamicConfigFileReader.ofOthers(
                templates, path -> directories.put(path, FileAttributesFingerprint.of(path)));
        listedFor = templates;
        settled = directories.values().stream().allMatch(directory -> directory.isSettled(now));
    }
}
