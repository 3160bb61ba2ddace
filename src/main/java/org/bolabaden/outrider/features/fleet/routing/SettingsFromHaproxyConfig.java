package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * The values that a node without state reads back from its output for HAProxy. The two proxies never
 * load their files at the same moment, so with a new key HAProxy would refuse Traefik's requests in between.
 */
final class SettingsFromHaproxyConfig {
    private static final Pattern KEY = Pattern.compile("var\\(txn\\.to\\),field\\(1,/\\) -m str ([0-9a-f]{32}) ");
    private static final Pattern SECRET =
            Pattern.compile("proxy-authenticate \"" + HopHeaders.SECRET_PREFIX + "([0-9a-f]{32})\"");
    private static final Pattern PORT = Pattern.compile("(?m)^ +bind \\S*:([0-9]{1,5})(?: |$)");

    static final SettingsFromHaproxyConfig NONE = new SettingsFromHaproxyConfig("");

    private final Optional<String> hopKey;
    private final Optional<HopSecret> secret;
    private final Set<Integer> ports;

    private SettingsFromHaproxyConfig(String text) {
        this.hopKey = KEY.matcher(text).results().map(found -> found.group(1)).findFirst();
        this.secret = SECRET.matcher(text)
                .results()
                .map(found -> new HopSecret(found.group(1)))
                .findFirst();
        this.ports = PORT.matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .collect(Collectors.toSet());
    }

    static SettingsFromHaproxyConfig read(NodeSettings settings) {
        return new SettingsFromHaproxyConfig(settings.templates().stream()
                .filter(template -> template.isBuiltinOrCopy() && ProxyKind.of(template) == ProxyKind.HAPROXY)
                .map(SettingsFromHaproxyConfig::text)
                .collect(Collectors.joining("\n")));
    }

    private static String text(NodeSettings.Template template) {
        try {
            return FileContent.of(template.output()).text();
        } catch (IOException noOutput) {
            return "";
        }
    }

    /** Returns the secret that this node's Traefik sends to its HAProxy. */
    Optional<String> hopKey() {
        return hopKey;
    }

    Optional<HopSecret> secret() {
        return secret;
    }

    /** Returns true if it is this node's own HAProxy that listens at the port. */
    boolean binds(int port) {
        return ports.contains(port);
    }
}
