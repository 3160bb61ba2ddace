package org.bolabaden.outrider.features.outputs;

import jakarta.inject.Singleton;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.observe.MemoizedResult;

/**
 * Finds the services that no proxy of this node knows, because the file that should have them could not be made. Their
 * checks pass, and their clients are not served. It reads the proxies' files only while one of them has failed.
 */
@Singleton
public final class ServicesMissingFromProxies {
    private static final Pattern BETWEEN_NAMES = Pattern.compile("[^a-z0-9._-]+");

    private final MemoizedResult<Set<String>> words = new MemoizedResult<>();

    /**
     * Returns the names of the services that are missing because of this output.
     *
     * @param templates all templates of this node
     * @param inHaproxy the backends that the running HAProxy has, from whichever file
     */
    List<String> of(OutputStatus output, List<Template> templates, Registry registry, Set<String> inHaproxy) {
        if (output.state() != OutputStatus.State.REJECTED && output.state() != OutputStatus.State.FAILED) {
            return List.of();
        }
        Set<String> named = named(templates);
        return registry.services().values().stream()
                .filter(service -> needs(service, output.template(), templates))
                .filter(service -> !inHaproxy.contains(service.name().value()))
                .filter(service -> !named.contains(service.route()
                        .map(route -> route.host().sample())
                        .orElse(service.name().value())
                        .toLowerCase(Locale.ROOT)))
                .map(service -> service.name().value())
                .toList();
    }

    /** A local container is served by its own labels, and a local server that holds the service's port by itself. */
    private static boolean needs(Service service, Template template, List<Template> templates) {
        if ((service.route().isPresent() && service.hasLocal())
                || !service.ownBinds().isEmpty()) {
            return false;
        }
        boolean http = service.section() == RegistrySection.HTTP;
        return switch (ProxyKind.of(template)) {
            case TRAEFIK -> http;
            case HAPROXY ->
                template.isBuiltinOrCopy()
                        ? http == template.kind().endsWith("-http")
                        : !http
                                && templates.stream()
                                                .filter(other -> ProxyKind.of(other) == ProxyKind.HAPROXY)
                                                .count()
                                        == 1;
            case OTHER -> false;
        };
    }

    private Set<String> named(List<Template> templates) {
        List<File> files = templates.stream()
                .filter(template -> ProxyKind.of(template) != ProxyKind.OTHER)
                .map(template -> template.output().toFile())
                .toList();
        return words.of(
                files.stream()
                        .map(file -> List.of(file, FileAttributesFingerprint.of(file.toPath())))
                        .toList(),
                () -> files.stream().flatMap(file -> wordsOf(file.toPath())).collect(Collectors.toSet()));
    }

    private static Stream<String> wordsOf(Path file) {
        try {
            return BETWEEN_NAMES.splitAsStream(FileContent.of(file).text().toLowerCase(Locale.ROOT));
        } catch (IOException missing) {
            return Stream.empty();
        }
    }
}
