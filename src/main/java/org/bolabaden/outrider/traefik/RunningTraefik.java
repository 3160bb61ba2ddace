package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Trouble;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.Stage;
import org.bolabaden.outrider.registry.TraefikVersion;
import org.bolabaden.outrider.render.Proxy;
import org.bolabaden.outrider.render.Renderer;
import org.bolabaden.outrider.render.TraefikBeside;
import org.bolabaden.outrider.render.TraefikRouters;
import org.bolabaden.outrider.traefik.RouterPlanner.Decision;
import org.bolabaden.outrider.traefik.RouterPlanner.Note;
import org.jspecify.annotations.Nullable;

/**
 * The Traefik beside us as it runs: its release, the routers that it has from elsewhere, and how ours may stand beside them.
 *
 * <p>A thread of its own looks every five seconds, so that a router that appears later is seen, and nobody who renders waits
 * for Traefik but at the start. While it does not answer, what it said last counts.
 */
public final class RunningTraefik implements TraefikBeside, Stage {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    // At the start: the first file would else be written as if nobody was there.
    private static final long FIRST_LOOK_MILLIS = 3_000;
    private static final int TOLD_AT = 3;
    // One that does not answer is asked again sooner: a restart takes a second or two.
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final Duration LONGEST_TURN = Duration.ofMinutes(2);

    private final Supplier<NodeSettings> settings;
    private final Runnable changed;
    private final EventSink events;
    private final Worker worker;
    private final CountDownLatch looked = new CountDownLatch(1);
    private volatile ExistingTraefik around = ExistingTraefik.UNKNOWN;
    private volatile Optional<String> trouble = Optional.empty();
    private volatile @Nullable Planned planned;
    private volatile boolean stopped;
    private volatile Optional<String> silence = Optional.empty();
    private volatile Supplier<Optional<String>> silentToOthers = Optional::empty;
    private final Trouble death;
    // Of the thread that looks.
    private ExistingTraefik told = ExistingTraefik.UNKNOWN;
    private final TraefikLists lists = new TraefikLists();
    private final ProviderFiles provided = new ProviderFiles();
    private int failures;
    private int unanswered;
    // Of whoever renders, one at a time.
    private TraefikMemory memory;
    private Set<Note> known = new HashSet<>();

    private record Question(NodeSettings settings, String registry, ExistingTraefik around) {}

    private record Planned(Question question, Decision decision) {}

    /**
     * Nothing is looked at before {@link #start()}.
     *
     * @param settings as they are now
     * @param changed is run on its thread when Traefik has something else than before
     */
    public RunningTraefik(Supplier<NodeSettings> settings, Runnable changed, EventSink events) {
        this.settings = settings;
        this.changed = changed;
        this.events = events;
        this.death = new Trouble(events);
        this.memory = TraefikMemory.read(settings.get().stateDir());
        this.worker = new Worker("traefik-api", LONGEST_TURN, INTERVAL, PATIENCE, this::turn, bug -> {});
    }

    /** One that was asked once, for a command: it tells no events and keeps nothing. */
    public static RunningTraefik asked(NodeSettings settings) {
        RunningTraefik traefik = new RunningTraefik(() -> settings, () -> {}, event -> {});
        traefik.stopped = true;
        traefik.look();
        return traefik;
    }

    @Override
    public void start() {
        worker.start();
    }

    private Duration turn() {
        try {
            look();
        } catch (RuntimeException | Error bug) {
            failed(bug.toString());
            looked.countDown();
        }
        silence()
                .ifPresentOrElse(
                        why -> death.begins(
                                () -> Event.error("traefik_down").reason(why + "; start it, or correct traefik.api")),
                        () -> death.ends(() -> Event.info("traefik_up").reason("Traefik answers again")));
        return unanswered > 0 ? AGAIN : INTERVAL;
    }

    /** Who else asks it, and says why it is held for dead: for where the settings have no address. */
    public void connect(Supplier<Optional<String>> other) {
        silentToOthers = other;
    }

    /** Why it is held for dead; empty: it answers, or nobody knows where to ask. */
    public Optional<String> silence() {
        return isAsked(settings.get()) ? silence : silentToOthers.get();
    }

    private static boolean isAsked(NodeSettings now) {
        return TraefikApi.address(now.traefik()).isPresent()
                && now.templates().stream().anyMatch(template -> Proxy.of(template) == Proxy.TRAEFIK);
    }

    /** Looks once, if we write anything for Traefik. */
    void look() {
        NodeSettings now = settings.get();
        if (now.templates().stream().anyMatch(template -> Proxy.of(template) == Proxy.TRAEFIK)) {
            ExistingTraefik files = ExistingTraefik.ofFiles(provided.read(now.templates()));
            TraefikApi.address(now.traefik())
                    .ifPresentOrElse(
                            api -> ask(api, now.traefik().api().isPresent()), () -> told = ExistingTraefik.UNKNOWN);
            ExistingTraefik next = (told.all() ? files.certain() : files).with(told);
            if (!next.equals(around)) {
                around = next;
                looked.countDown();
                changed.run();
            }
        }
        looked.countDown();
    }

    /**
     * Asks.
     *
     * @param set false: it may be where the metrics are, and where it is not nobody promised it; only a command says so
     */
    private void ask(URI api, boolean set) {
        try {
            told = TraefikApi.at(api).read(lists, settings.get().templates());
            if (failures >= TOLD_AT) {
                events.emit(Event.info("traefik_api_recovered").reason(api + " answers"));
            }
            unanswered = 0;
            silence = Optional.empty();
            failures = 0;
            trouble = Optional.empty();
        } catch (IOException gone) {
            unanswered = TraefikApi.isSilence(gone) ? unanswered + 1 : 0;
            silence = Optional.of("it does not answer at " + api + ": " + gone.getMessage())
                    .filter(any -> unanswered >= TOLD_AT);
            if (set || stopped) {
                failed(api + ": " + gone.getMessage());
            }
        }
    }

    private void failed(String why) {
        String text = "Traefik's API cannot be read, so that routers which it has from labels are not seen: " + why
                + "; expected traefik.api to be where it answers without a login";
        trouble = Optional.of(text);
        if (++failures == TOLD_AT) {
            events.emit(Event.warn("traefik_api_failed").reason(text));
        }
    }

    /** The release that its API told. */
    public Optional<TraefikVersion> version() {
        return told.version();
    }

    /** How Traefik reads files. */
    public TraefikDialect dialect() {
        ExistingTraefik now = around;
        return new TraefikDialect(
                settings.get()
                        .traefik()
                        .version()
                        .or(now::version)
                        .or(() -> memory().version())
                        .orElse(TraefikDialect.USUAL.version()),
                now.oldRules().or(() -> memory().oldRules()).orElse(false));
    }

    private synchronized TraefikMemory memory() {
        return memory;
    }

    /** Waits for the first look. */
    @Override
    public TraefikRouters routers(NodeSettings configured, String registry, Collection<Service> services) {
        if (configured.templates().stream().noneMatch(RunningTraefik::isOurs)) {
            return TraefikRouters.ALONE;
        }
        awaitFirstLook();
        return decide(new Question(configured, registry, around), services).routers();
    }

    private synchronized Decision decide(Question question, Collection<Service> services) {
        Planned before = planned;
        if (before != null && before.question().equals(question)) {
            return before.decision();
        }
        ExistingTraefik known = new ExistingTraefik(
                question.around().version().or(memory::version),
                question.around().oldRules().or(memory::oldRules),
                question.around().routers(),
                question.around().middlewares(),
                question.around().all());
        Decision decision = RouterPlanner.decide(services, question.settings().traefik(), known, memory.guards());
        planned = new Planned(question, decision);
        remember(new TraefikMemory(known.version(), known.oldRules(), decision.remembered()), question.settings());
        tell(decision.notes());
        return decision;
    }

    private void remember(TraefikMemory next, NodeSettings configured) {
        if (stopped || next.equals(memory)) {
            return;
        }
        memory = next;
        try {
            next.write(configured.stateDir());
        } catch (IOException full) {
            events.emit(Event.warn("state_not_written")
                    .reason(full + "; goes on without: which routers of Traefik guard a service, after a restart"));
        }
    }

    private void tell(List<Note> notes) {
        notes.stream()
                .filter(note -> !known.contains(note))
                .forEach(note -> events.emit((note.held() ? Event.warn("router_held") : Event.info("router_shared"))
                        .service(note.service())
                        .reason(note.service() + " " + note.text())));
        Set<String> held = notes.stream().filter(Note::held).map(Note::service).collect(Collectors.toSet());
        known.stream()
                .filter(Note::held)
                .map(Note::service)
                .distinct()
                .filter(service -> !held.contains(service))
                .forEach(service -> events.emit(Event.info("router_released")
                        .service(service)
                        .reason("Outrider's routers for it are in Traefik's file again")));
        known = Set.copyOf(notes);
    }

    private void awaitFirstLook() {
        try {
            var _ = looked.await(FIRST_LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isOurs(NodeSettings.Template template) {
        return Proxy.of(template) == Proxy.TRAEFIK && template.input().startsWith(Renderer.BUILTIN);
    }

    @Override
    public List<String> notes() {
        Planned now = planned;
        return now == null
                ? List.of()
                : Stream.concat(
                                trouble.stream(),
                                now.decision().notes().stream().map(note -> note.service() + " " + note.text()))
                        .toList();
    }

    /** The middlewares that our routers were given by name: Traefik leaves out a router alone for one that is missing. */
    public Set<String> named() {
        Planned now = planned;
        return now == null
                ? Set.of()
                : now.decision().routers().services().values().stream()
                        .flatMap(service -> service.middlewares().stream())
                        .collect(Collectors.toSet());
    }

    /** Ends the looking. */
    @Override
    public void close() {
        stopped = true;
        worker.close();
    }
}
