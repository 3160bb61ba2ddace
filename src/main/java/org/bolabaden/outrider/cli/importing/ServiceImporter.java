package org.bolabaden.outrider.cli.importing;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.cli.importing.traefik.TraefikConfigImporter;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.compose.ComposeConfigRunner;
import org.bolabaden.outrider.features.fleet.docker.compose.ComposeProject;

/**
 * Finds the services for a services.yaml in files or in running containers.
 *
 * @param node the node on which the containers run
 * @param traefik the configuration of a running Traefik, if one was asked
 */
public record ServiceImporter(String node, RunningTraefikConfig traefik) {
    /**
     * Imports files of Compose, Traefik and HAProxy.
     *
     * @param environment the variables for the Compose files
     * @throws ConfigurationException if one of the files cannot be read
     */
    public List<ImportResult> ofFiles(
            List<SourceFile> sources, Map<String, String> environment, ComposeConfigRunner compose)
            throws ConfigurationException {
        ClassifiedImportFiles files = ClassifiedImportFiles.read(sources);
        List<ComposeProject> projects = ComposeProject.read(files.others(), environment, compose);
        List<ImportResult> found = TraefikConfigImporter.read(
                files.statics(),
                files.dynamics(),
                projects.stream()
                        .flatMap(project -> project.containers().stream())
                        .toList(),
                projects.stream().flatMap(project -> project.unread().stream()).toList(),
                traefik,
                node);
        return Stream.concat(found.stream(), files.results().stream()).toList();
    }

    /** Returns the comment that stands above the import of these files; empty if they need none. */
    public static String heading(List<SourceFile> sources) {
        return sources.stream().anyMatch(ClassifiedImportFiles::isHaproxy) ? """
                # This file replaces haproxy.cfg. Comments below list what was not imported, such as backup servers.
                # To keep your haproxy.cfg, import nothing. This command manages its backends and servers as they are:
                #   outrider run --haproxy SOCKET
                """ : "";
    }

    /** Imports the containers that Docker lists. */
    public List<ImportResult> ofContainers(List<Container> containers) {
        return TraefikConfigImporter.read(List.of(), List.of(), containers, List.of(), traefik, node);
    }
}
