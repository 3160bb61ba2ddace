package org.bolabaden.outrider.features.outputs.haproxy.reload;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.features.outputs.haproxy.files.ConfigErrorParser;
import org.bolabaden.outrider.features.outputs.render.ReloadStrategy;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Reloads HAProxy through its master socket, or else by the template's command. A reload counts as live only when a new
 * worker answers and is proven to match the plan.
 *
 * <p>One reload runs at a time; other callers wait for it.
 */
public final class HaproxyReload implements ReloadStrategy {
    /** The time limit of a reload. HAProxy alone spends 2 s on retrying an address that it cannot bind. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
    // The wait for a new worker after a failed command, which may still have reloaded. HAProxy retries a bind for 2 s.
    private static final Duration AFTER_FAILED_COMMAND = Duration.ofMillis(2_500);
    // The shorter wait for a new worker if the reload command started none last time. The full wait would delay all
    // outputs at each attempt.
    private static final Duration AFTER_NO_WORKER = Duration.ofSeconds(5);
    // HAProxy is asked several times, because the old worker may still answer a connection that was already waiting.
    private static final int POLLS = 5;
    private static final long POLL_NANOS = 50_000_000;

    private final Optional<RuntimeSocket> runtime;
    private final Optional<MasterSocket> master;
    private final Optional<HaproxyReconcileLoop> reconcileLoop;
    private final ProcessRunner runner;
    private final Consumer<Outcome> listener;
    private final Duration limit;
    private final Ticker ticker;
    private List<String> ineffective = List.of();
    private Optional<Template> writtenWhileAway = Optional.empty();
    private String lastText = "";
    private SortedSet<String> lastDefined = Collections.emptySortedSet();

    /**
     * Creates the reloader of HAProxy.
     *
     * @param runtime the worker's runtime API; if empty, only the master tells of a new worker
     * @param master the master socket; if empty, the templates' commands reload
     * @param reconcileLoop restores the runtime state on the new worker, if present
     * @param runner runs the templates' commands; once it is closed, no reload is waited for
     * @param listener receives each outcome, on the thread that reloads
     * @param limit the time limit of the whole reload, apart from a command's own 30 s
     */
    public HaproxyReload(
            Optional<RuntimeSocket> runtime,
            Optional<MasterSocket> master,
            Optional<HaproxyReconcileLoop> reconcileLoop,
            ProcessRunner runner,
            Consumer<Outcome> listener,
            Duration limit) {
        this(runtime, master, reconcileLoop, runner, listener, limit, Ticker.SYSTEM);
    }

    /** Creates a reloader that takes its time from the given ticker, for simulations. */
    public HaproxyReload(
            Optional<RuntimeSocket> runtime,
            Optional<MasterSocket> master,
            Optional<HaproxyReconcileLoop> reconcileLoop,
            ProcessRunner runner,
            Consumer<Outcome> listener,
            Duration limit,
            Ticker ticker) {
        this.runtime = runtime;
        this.master = master;
        this.reconcileLoop = reconcileLoop;
        this.runner = runner;
        this.listener = listener;
        this.limit = limit;
        this.ticker = ticker;
    }

    @Override
    public synchronized Outcome reload(Template template) {
        Outcome outcome;
        try {
            outcome = attempt(template);
        } catch (ReloadFailedException failed) {
            outcome = runner.stopped() ? new Outcome.Cut() : new Outcome.Failed(failed.reason());
        }
        listener.accept(outcome);
        return outcome;
    }

    private Outcome attempt(Template template) throws ReloadFailedException {
        long from = ticker.nanos();
        ReloadVerifier verifier = new ReloadVerifier(runtime, master, runner::stopped, ticker);
        writtenWhileAway = verifier.wasNotRunning() ? Optional.of(template) : Optional.empty();
        if (verifier.wasNotRunning()) {
            return new Outcome.Idle("HAProxy does not run; it reads the file when it starts");
        }
        if (verifier.masterAnswers()) {
            requestReload(master.orElseThrow());
            return live(verifier, from, throughMaster(verifier), Optional.empty());
        }
        if (!template.reload().isEmpty()) {
            return byCommand(template.reload(), verifier, from);
        }
        if (master.isEmpty()) {
            return new Outcome.Idle(
                    "no way to reload is configured: set haproxy.master_socket, or templates[].reload",
                    runtime.isPresent());
        }
        throw new ReloadFailedException("HAProxy's master does not answer at " + master.orElseThrow()
                + "; start HAProxy with -W -S and that path");
    }

    private long throughMaster(ReloadVerifier verifier) throws ReloadFailedException {
        OptionalLong pid = verifier.await(ticker.nanos() + limit.toNanos());
        return pid.orElseThrow(() -> new ReloadFailedException(
                "no new worker of HAProxy came up within " + seconds(limit) + "; its log says why"));
    }

    /** Reloads by the template's command. A new worker proves success, whatever the command's exit status is. */
    private Outcome byCommand(List<String> command, ReloadVerifier verifier, long from) throws ReloadFailedException {
        Optional<String> failure = runCommand(command);
        if (!verifier.visible()) {
            if (failure.isPresent()) {
                throw new ReloadFailedException(failure.get());
            }
            return new Outcome.Live(Duration.ofNanos(ticker.nanos() - from));
        }
        Duration timeout = timeout(command, failure);
        OptionalLong pid = verifier.await(ticker.nanos() + timeout.toNanos());
        if (pid.isEmpty()) {
            ineffective = failure.isEmpty() ? command : ineffective;
            throw new ReloadFailedException(failure.orElseGet(() -> name(command)
                    + " exited with code 0, but HAProxy got no new worker within " + seconds(timeout)
                    + ": the command does not reload the HAProxy of haproxy.socket, or HAProxy refused the file and its"
                    + " log says why"));
        }
        ineffective = List.of();
        return live(verifier, from, pid.getAsLong(), failure.map(text -> "HAProxy has reloaded, but " + text));
    }

    private Duration timeout(List<String> command, Optional<String> failure) {
        Duration max =
                failure.isPresent() ? AFTER_FAILED_COMMAND : ineffective.equals(command) ? AFTER_NO_WORKER : limit;
        return max.compareTo(limit) < 0 ? max : limit;
    }

    private Outcome live(ReloadVerifier verifier, long from, long pid, Optional<String> failure) {
        Optional<String> unproven = verifier.prove(pid, reconcileLoop, ticker.nanos() + limit.toNanos());
        return new Outcome.Live(Duration.ofNanos(ticker.nanos() - from), unproven.or(() -> failure));
    }

    @Override
    public boolean carriesStates(List<Template> templates) {
        return runtime.isEmpty()
                && (master.isPresent()
                        || templates.stream()
                                .anyMatch(template -> ProxyKind.of(template) == ProxyKind.HAPROXY
                                        && !template.reload().isEmpty()));
    }

    @Override
    public List<String> missing(String text) {
        boolean down = reconcileLoop.isPresent() && reconcileLoop.get().actual().isEmpty();
        if (runtime.isEmpty() || down) {
            return List.of();
        }
        SortedSet<String> defined = defined(text);
        List<String> missing = lasting(defined);
        return !missing.isEmpty() && catchUp() ? lasting(defined) : missing;
    }

    /**
     * Reloads once if HAProxy was starting while the file was replaced: it had read the old file, but did not answer
     * yet.
     *
     * @return true if HAProxy was reloaded
     */
    private synchronized boolean catchUp() {
        return writtenWhileAway
                .map(this::reload)
                .filter(Outcome.Live.class::isInstance)
                .isPresent();
    }

    /** Returns the defined frontends and backends that HAProxy still lacks after it was asked several times. */
    private List<String> lasting(SortedSet<String> defined) {
        List<String> missing = List.of();
        for (int poll = 0; poll < POLLS; poll++) {
            missing = missing(defined, runtime.orElseThrow());
            if (missing.isEmpty()) {
                return missing;
            }
            ticker.sleep(POLL_NANOS);
        }
        return missing;
    }

    /**
     * Returns the proxies that the text defines. The result is cached, since nearly every iteration passes the same
     * text.
     */
    private synchronized SortedSet<String> defined(String text) {
        if (!text.equals(lastText)) {
            lastDefined = ProxySectionNames.defined(text);
            lastText = text;
        }
        return lastDefined;
    }

    private static List<String> missing(SortedSet<String> defined, RuntimeSocket runtime) {
        try {
            // In "show stat", type 3 selects frontends (1) and backends (2).
            Set<String> running = ProxySectionNames.running(
                    runtime.tables("show stat -1 3 -1").getFirst());
            return defined.stream().filter(name -> !running.contains(name)).toList();
        } catch (IOException notRunning) {
            // HAProxy is not running, so report no proxy as missing: it reads the file when it starts.
            // HaproxyReconcileLoop
            // reports the outage.
            return List.of();
        }
    }

    private static void requestReload(MasterSocket master) throws ReloadFailedException {
        try {
            Optional<List<String>> refused = master.reload();
            if (refused.isPresent()) {
                List<String> errors = ConfigErrorParser.errors(refused.get(), Map.of());
                throw new ReloadFailedException("HAProxy refused the file: "
                        + (errors.isEmpty() ? "its log says why" : String.join("; ", errors)));
            }
        } catch (IOException cutShort) {
            // HAProxy 2.6 may close before it answers, since its master restarts itself. The workers show whether it
            // reloaded.
        }
    }

    private Optional<String> runCommand(List<String> command) throws ReloadFailedException {
        String name = name(command);
        return switch (runner.run(command, Map.of(), COMMAND_TIMEOUT)) {
            case ProcessRunner.Result.Ended ended when ended.exit() == 0 -> Optional.empty();
            case ProcessRunner.Result.Ended ended ->
                Optional.of(name + " ended with " + ended.exit() + ": " + ended.lastLine());
            case ProcessRunner.Result.TimedOut timedOut ->
                Optional.of(name + " did not end within " + seconds(timedOut.limit()) + " and was killed");
            case ProcessRunner.Result.NotStarted not ->
                throw new ReloadFailedException(name + " does not start: " + not.reason());
            case ProcessRunner.Result.Stopped stopped ->
                throw new ReloadFailedException(name + " was ended, since Outrider is stopping");
        };
    }

    private static String name(List<String> command) {
        return "the reload command '" + String.join(" ", command) + "'";
    }

    private static String seconds(Duration time) {
        return time.toMillis() / 1e3 + " s";
    }
}
