package org.bolabaden.outrider.core.config.load.warnings;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;

/** Says what a node lacks that renders HAProxy's file and has no runtime socket, and which line gives it one. */
public final class MissingHaproxySocketWarning {
    private static final String SOCKET = "/run/haproxy/admin.sock";

    private MissingHaproxySocketWarning() {}

    public static Optional<String> of(NodeSettings settings, Registry registry) {
        List<Template> templates = settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .toList();
        if (templates.isEmpty() || settings.haproxy().socket().isPresent()) {
            return Optional.empty();
        }
        boolean reloads = settings.haproxy().masterSocket().isPresent()
                || templates.stream().anyMatch(template -> !template.reload().isEmpty());
        boolean anyPrimary = registry.services().values().stream()
                .anyMatch(service -> service.primary().isPresent());
        return Optional.of("haproxy.socket: is not set, "
                + (reloads
                        ? "so each change reloads HAProxy: a new primary at once, health changes and drains at most"
                                + " every 5 s, weights every 30 s"
                        : "and no template has a reload command, so HAProxy learns of no change until you reload it")
                + ". Outrider also lacks HAProxy's request rates, response times and open sessions, and cannot"
                + " see whether HAProxy has loaded the rendered file"
                + (anyPrimary ? " or cut only the sessions to an earlier primary" : "")
                + ". Write 'haproxy: {socket: " + SOCKET + "}' in watcher.yaml"
                + (templates.getFirst().isBuiltinOrCopy()
                        ? ""
                        : " and 'stats socket " + SOCKET + " mode 660 level admin' in HAProxy's global section")
                + ", restart Outrider, and reload HAProxy once");
    }
}
