package org.bolabaden.outrider.cli.offline;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.running.MassRemovalGuard;
import org.bolabaden.outrider.core.config.running.RegistryHistory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.features.fleet.routing.RoutingFromSavedState;
import org.bolabaden.outrider.features.outputs.OutputUpdaterFactory;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputUpdater;
import org.bolabaden.outrider.features.outputs.render.RenderPreview;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * The current plan and its output files, computed by a command itself from the configuration.
 *
 * @param configured the configuration in the files, or the one that was rolled back to
 * @param shrunk why the sidecar would refuse the registry as a mass removal; empty if it would accept it
 * @param models the data that fills each template
 * @param routerPlanner the configuration of the local Traefik
 */
public record OfflinePlan(
        LoadedConfiguration configured,
        Optional<String> shrunk,
        Function<Template, TemplateModel> models,
        LiveRouterPlanner routerPlanner) {
    // Events of the outputs are dropped, because the command prints the state of each output instead.
    private static final EventSink QUIET = event -> {};

    /**
     * Makes the plan from the configuration files as they are now.
     *
     * @throws ConfigurationException when the files have errors
     */
    public static OfflinePlan load(ConfigurationDirectory directory) throws ConfigurationException, IOException {
        NodeSettings settings = directory.settings();
        Registry registry = directory.registry(settings);
        RegistryHistory history = new RegistryHistory(directory, settings.stateDir(), QUIET);
        Optional<Registry> rolledBack = history.pinned(settings)
                .filter(pinned -> pinned.overrides().equals(registry.version()))
                .map(pinned -> pinned.lastGood().registry());
        Optional<String> shrunk = rolledBack.isEmpty() ? shrunk(settings, registry, history) : Optional.empty();
        return of(new LoadedConfiguration(settings, rolledBack.orElse(registry)).discovered(), shrunk);
    }

    /** Returns why the sidecar would keep its previous registry, if the new one removes too much. */
    public static Optional<String> shrunk(NodeSettings settings, Registry registry, RegistryHistory history) {
        return registry.allowShrink()
                ? Optional.empty()
                : history.newest(settings)
                        .flatMap(last -> MassRemovalGuard.suspect(
                                last.registry(), registry, () -> RoutingFromSavedState.count(settings, registry)))
                        .map(loss -> "services.yaml would lose " + loss
                                + ", so the sidecar does not apply it; if that is intended, run 'outrider render"
                                + " --allow-shrink', or set 'allow_shrink: true' in services.yaml");
    }

    /**
     * Returns this plan if the sidecar would accept its registry.
     *
     * @throws IOException when the registry would be refused as a mass removal
     */
    public OfflinePlan requireAccepted() throws IOException {
        if (shrunk.isPresent()) {
            throw new IOException(shrunk.get());
        }
        return this;
    }

    public static OfflinePlan of(LoadedConfiguration configured) throws IOException {
        return of(configured, Optional.empty());
    }

    private static OfflinePlan of(LoadedConfiguration configured, Optional<String> shrunk) throws IOException {
        SidecarClient sidecar = new SidecarClient(configured.settings());
        BackendHealthSnapshot snapshot = BackendHealthSnapshot.ask(sidecar, configured.registry());
        Plan plan = snapshot.plan(
                configured.settings(), configured.registry(), CurrentDrainsLoader.ask(sidecar, configured.settings()));
        LiveRouterPlanner routerPlanner = LiveRouterPlanner.readOnce(configured.settings(), configured.registry());
        return new OfflinePlan(
                configured,
                shrunk,
                TemplateModelBuilder.of(
                        configured.settings(), configured.registry().version(), plan, routerPlanner),
                routerPlanner);
    }

    public List<RenderPreview> previews() {
        return OutputUpdaterFactory.outputs(configured.settings(), QUIET, routerPlanner)
                .preview(configured.settings().templates(), models);
    }

    public Delivery delivery(OutputUpdater.Mode mode) {
        return new Delivery(this, OutputUpdaterFactory.outputs(configured.settings(), QUIET, routerPlanner), mode);
    }

    /** Writes the output files in rounds, for a command that runs without a sidecar. */
    public record Delivery(OfflinePlan offline, OutputUpdater outputs, OutputUpdater.Mode mode) {
        /** Makes the first attempt to write the outputs, and returns the state of each. */
        public List<OutputStatus> first() {
            return round(mode);
        }

        /**
         * Waits for the validate commands that are still running, runs another round, and returns the state of each
         * output.
         */
        public List<OutputStatus> next() {
            outputs.awaitValidation();
            return round(OutputUpdater.Mode.NORMAL);
        }

        private List<OutputStatus> round(OutputUpdater.Mode with) {
            return outputs.apply(offline.configured.settings().templates(), offline.models, with);
        }
    }
}
