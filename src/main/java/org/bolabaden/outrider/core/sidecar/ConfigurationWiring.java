package org.bolabaden.outrider.core.sidecar;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.load.RegistryWatcher;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RegistrySource;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.core.health.drain.ClockJumpTracker;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.core.operate.OperatorCommandExecutor;
import org.bolabaden.outrider.core.operate.ProxyFiles;

/** Makes the stages that hold the configuration: the user's files, the backends of a followed HAProxy, and the drains. */
final class ConfigurationWiring {
    private ConfigurationWiring() {}

    @Produces
    @Singleton
    static RegistryReloader registry(StageContext context, SidecarLaunchInputs launch, RegistrySource source)
            throws ConfigurationException {
        Optional<LoadedRegistry> read = launch.takeRegistry();
        RegistryHistory history = new RegistryHistory(launch.directory, context.stateDirectory(), context.events());
        return source.open((guard, labelled) -> new RegistryReloader(
                launch.directory,
                history,
                context.clock(),
                context.events(),
                new RegistryReloader.Start(context.settings(), read, launch.force, guard, labelled)));
    }

    @Produces
    @Singleton
    static HaproxyBackendDiscovery followedBackends(RegistryReloader registry) {
        return new HaproxyBackendDiscovery(registry::running);
    }

    @Produces
    @Singleton
    static DrainManager drains(StageContext context, Supplier<PeerDrainSupplier> peers) {
        // A dry run keeps its drains with its observations, so that they never come into force.
        return new DrainManager(
                context.stateDirectory().resolve(context.settings().haproxy().observed() ? "history" : ""),
                context.settings().node(),
                peers,
                context.events(),
                context.clock(),
                new ClockJumpTracker(context.clock(), System::nanoTime));
    }

    @Produces
    @Singleton
    static OperatorCommandExecutor.Reloading reloading(StageLifecycle lifecycle) {
        return lifecycle::reload;
    }

    @Produces
    @Singleton
    static RegistryWatcher watcher(
            StageContext context,
            SidecarLaunchInputs launch,
            RegistryReloader registry,
            RegistrySource source,
            ProxyFiles outputs,
            StageLifecycle lifecycle) {
        return new RegistryWatcher(
                () -> Stream.concat(registry.watched().stream(), outputs.templates())
                        .collect(Collectors.toSet()),
                launch.signals::takeHangup,
                registry::isRejected,
                () -> {
                    source.reconsider();
                    // A template may have changed. A new configuration has the files rendered by its plan.
                    if (!lifecycle.reload(false)) {
                        outputs.renderSoon();
                    }
                },
                source::settleTime,
                context.events());
    }
}
