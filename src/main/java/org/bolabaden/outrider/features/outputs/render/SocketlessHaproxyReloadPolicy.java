package org.bolabaden.outrider.features.outputs.render;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.support.files.DirectoryListing;

/**
 * Adapts a round to a HAProxy without a runtime socket: it puts writes off by {@link ReloadRateLimit}, and asks for
 * reloads that no write causes. Not thread-safe.
 */
final class SocketlessHaproxyReloadPolicy {
    private final InstantSource clock;
    private final ReloadRateLimit rateLimit = new ReloadRateLimit();
    private final Map<Path, ReloadRateLimit.Inputs> due = new HashMap<>();
    private final Map<Path, List<String>> certificates = new HashMap<>();
    private boolean unfinished;

    SocketlessHaproxyReloadPolicy(InstantSource clock) {
        this.clock = clock;
    }

    void begin(List<Template> templates) {
        var outputs = templates.stream().map(Template::output).collect(Collectors.toSet());
        rateLimit.retain(outputs);
        due.keySet().retainAll(outputs);
        certificates.keySet().retainAll(outputs);
        unfinished = false;
    }

    /** Returns what to do in place of that action; empty if it has to wait. */
    Optional<FileOverwriteDecision> adapt(FileOverwriteDecision decision, TemplateModel model, boolean hurried) {
        return switch (decision) {
            case FileOverwriteDecision.Due next -> waits(next, model, hurried) ? Optional.empty() : Optional.of(next);
            case FileOverwriteDecision.Settled settled
            when reloadsAgain(settled.text().output(), model) ->
                Optional.of(new FileOverwriteDecision.Settled(
                        settled.text(), settled.state().live(Optional.empty())));
            case FileOverwriteDecision.Settled _, FileOverwriteDecision.Held _ -> Optional.of(decision);
        };
    }

    private boolean waits(FileOverwriteDecision.Due next, TemplateModel model, boolean hurried) {
        OutputText text = next.text();
        ReloadRateLimit.Inputs inputs = ReloadRateLimit.Inputs.of(text.structure(), model);
        due.put(text.output(), inputs);
        certificates.computeIfAbsent(text.output(), _ -> certificates(model.haproxy()));
        boolean waits = !hurried
                && next.origin() == FileOverwriteDecision.Origin.US
                && rateLimit.waits(text.output(), inputs, clock.instant());
        unfinished |= waits;
        return waits;
    }

    private boolean reloadsAgain(Path output, TemplateModel model) {
        List<String> now = certificates(model.haproxy());
        List<String> before = certificates.put(output, now);
        boolean repeats = rateLimit.repeats(output, clock.instant());
        unfinished |= rateLimit.owesRepeat(output);
        return repeats || (before != null && !before.equals(now));
    }

    /** Returns the name and time of each file in HAProxy's directories of certificates. */
    private static List<String> certificates(HaproxyModel haproxy) {
        return Stream.of(haproxy.certificate(), haproxy.moreCertificates())
                .filter(directory -> !directory.isEmpty())
                .flatMap(directory -> files(Path.of(directory)).stream())
                .map(file -> file + " " + file.toFile().lastModified())
                .sorted()
                .toList();
    }

    private static List<Path> files(Path directory) {
        try {
            return DirectoryListing.of(directory);
        } catch (IOException noDirectory) {
            return List.of();
        }
    }

    /** Notes the files that this round has written, just before their reload. */
    void wrote(List<WrittenOutput> written) {
        List<Path> outputs = written.stream().map(one -> one.text().output()).toList();
        rateLimit.wrote(outputs, due, clock.instant());
        unfinished |= outputs.stream().anyMatch(rateLimit::owesRepeat);
    }

    /** Returns true if the last round has left a write or a reload to a later one. */
    boolean isUnfinished() {
        return unfinished;
    }
}
