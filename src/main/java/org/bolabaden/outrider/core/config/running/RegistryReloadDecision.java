package org.bolabaden.outrider.core.config.running;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;

/**
 * The decision whether the registry's files take effect. If not, an earlier registry is used: the one that an operator
 * rolled back to, else the one in force, else (at a start) the newest saved one.
 */
sealed interface RegistryReloadDecision {
    /** The result of reading the files once, with this node's settings. */
    sealed interface Reading {
        NodeSettings settings();

        /** The files were read without an error. */
        record Good(NodeSettings settings, LoadedRegistry loaded) implements Reading {}

        /** The files have errors. The settings are the last valid ones. */
        record Broken(NodeSettings settings, ConfigurationException errors) implements Reading {}
    }

    /** The decision to use the registry as its files have it now, which ends any rollback. */
    record Take(Reading.Good reading) implements RegistryReloadDecision {}

    /** An earlier registry stays in force instead of the files. */
    sealed interface Stay extends RegistryReloadDecision {
        LastGoodRegistry stays();
    }

    /** The files still have the version that an operator rolled back from. */
    record RolledBack(LastGoodRegistry stays) implements Stay {}

    /**
     * The files are held back, because the change looks like an accident.
     *
     * @param version the version of the files
     */
    record Hold(LastGoodRegistry stays, String version, SuspiciousRegistryChange change) implements Stay {}

    /** The files have errors. */
    record Reject(LastGoodRegistry stays, ConfigurationException errors) implements Stay {}

    /**
     * Decides whether the files take effect.
     *
     * @param pinned the registry that an operator rolled back to
     * @param before supplies the previous registry, and is called only if that is needed
     * @param force whether the change is intended, whatever it does
     * @param guard judges a change from the previous registry to that of the files
     * @throws ConfigurationException when the files have errors and there is no previous registry
     */
    static RegistryReloadDecision of(
            Reading reading,
            Optional<RollbackPinnedRegistry> pinned,
            Supplier<Optional<LastGoodRegistry>> before,
            boolean force,
            BiFunction<LastGoodRegistry, Registry, Optional<SuspiciousRegistryChange>> guard)
            throws ConfigurationException {
        Supplier<Optional<LastGoodRegistry>> last =
                () -> pinned.map(RollbackPinnedRegistry::lastGood).or(before);
        return switch (reading) {
            case Reading.Broken broken -> new Reject(last.get().orElseThrow(broken::errors), broken.errors());
            case Reading.Good good -> {
                Registry registry = good.loaded().registry();
                if (pinned.isPresent() && pinned.get().overrides().equals(registry.version())) {
                    yield new RolledBack(pinned.get().lastGood());
                }
                yield force || registry.allowShrink() ? new Take(good) : judged(good, last.get(), guard);
            }
        };
    }

    private static RegistryReloadDecision judged(
            Reading.Good good,
            Optional<LastGoodRegistry> before,
            BiFunction<LastGoodRegistry, Registry, Optional<SuspiciousRegistryChange>> guard) {
        Registry registry = good.loaded().registry();
        return before.flatMap(
                        ran -> guard.apply(ran, registry).map(change -> new Hold(ran, registry.version(), change)))
                .<RegistryReloadDecision>map(hold -> hold)
                .orElseGet(() -> new Take(good));
    }
}
