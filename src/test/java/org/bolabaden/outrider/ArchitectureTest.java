package org.bolabaden.outrider;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.core.plan.ServerStateRule;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.RequestPathTracer;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingCalculator;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.features.fleet.routing.PreviousRoutingState;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The picture of docs/development/architecture.md, held. */
@Tag("untimed")
class ArchitectureTest {
    private static final String ROOT = "org.bolabaden.outrider.";
    private static final JavaClasses CLASSES = ProductClasses.ALL;

    /** Each group imports only those before it, so the core reaches no feature. */
    private static final List<String> GROUPS = List.of("support", "core", "features", "cli");

    private static final Pattern WRITING = anyOf(
            ROOT + "support.files.(AtomicFile|StagingDirectory|DurableDirectory)",
            "java.nio.file.Files.(write|delete|move|copy|create|set|newOutput|newBufferedWriter|newByteChannel)",
            "java.nio.channels.FileChannel.open",
            "java.io.(File[.](create|delete|mkdir|rename|set)|FileOutputStream|FileWriter|RandomAccessFile|PrintWriter)");

    private static final Pattern EFFECTS = anyOf(
            "java.nio.file.Files",
            "java.nio.file.Path.toRealPath",
            "java.nio.channels",
            "java.io.(File|RandomAccessFile|Print)",
            "java.net.(http|URL[.]|.*Socket[.]|NetworkInterface)",
            "java.net.InetAddress.(getByName|getAllByName|getLocalHost|get(Canonical)?HostName|isReachable)",
            "java.time.(Clock|InstantSource|[A-Za-z]+[.]now)",
            "java.lang.System.(nanoTime|currentTimeMillis|getenv|getProperty)",
            "java.lang.(Thread|Process|Runtime[.])",
            "java.(util|security|lang)[A-Za-z.]*[Rr]andom",
            "io.vertx",
            ROOT + "support.events.EventSink");

    @Test
    void aGroupImportsOnlyTheGroupsBeforeIt() {
        List<String> wrong = CLASSES.stream()
                .filter(type -> !group(type).isEmpty())
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use ->
                        GROUPS.indexOf(group(use.getTargetClass())) > GROUPS.indexOf(group(use.getOriginClass())))
                .map(Dependency::getDescription)
                .toList();

        assertThat(wrong).isEmpty();
    }

    @Test
    void theListOfFeaturesNamesEachOfThem() {
        assertThat(CLASSES.get(ROOT + "features.FeatureList").getReferencedClassObjects().stream()
                        .map(named -> named.getValue().getName()))
                .containsExactlyInAnyOrderElementsOf(CLASSES.stream()
                        .filter(type -> type.isAssignableTo(Feature.class) && !type.isInterface())
                        .map(JavaClass::getName)
                        .toList());
    }

    /** Each class has injected what it reads, so none may fetch a stage by its type, or have a provider of one. */
    @Test
    void onlyTheListOfFeaturesLooksUpBeans() {
        assertThat(CLASSES.stream()
                        .filter(
                                type -> type.getDirectDependenciesFromSelf().stream()
                                        .anyMatch(
                                                use -> use.getTargetClass()
                                                        .getName()
                                                        .matches(
                                                                "jakarta.enterprise.inject.(Instance|spi.(CDI|BeanManager))|jakarta.inject.Provider|io.quarkus.arc.Arc")))
                        .map(JavaClass::getSimpleName))
                .containsOnly("FeatureList");
    }

    @Test
    void everyClassButMainIsInAGroup() {
        assertThat(CLASSES.stream()
                        .filter(type -> !GROUPS.contains(group(type)))
                        .map(JavaClass::getName))
                .containsOnly(ROOT + "Main", ROOT + "package-info");
    }

    /** Returns the first package below ours; empty for {@code Main} and for the classes of libraries. */
    private static String group(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT) ? name.substring(ROOT.length()).split("\\.", -1)[0] : "";
    }

    /** A feature, a part of the core, or a stage in one of them, counts with all the packages below it. */
    @Test
    void noStageIsPartOfACycle() {
        slices().matching(ROOT + "(*).(*)..").should().beFreeOfCycles().check(CLASSES);
        slices().matching(ROOT + "(*).(*).(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void noPackageIsPartOfACycle() {
        slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** NullAway checks only the packages that are marked, and a mark does not reach the packages below. */
    @Test
    void everyPackageIsMarkedForNullAway() {
        assertThat(CLASSES.stream()
                        .map(JavaClass::getPackage)
                        .filter(home -> !home.isAnnotatedWith(NullMarked.class))
                        .map(JavaPackage::getName))
                .isEmpty();
    }

    @Test
    void theModelOfTraefikReadsNoFileAndKnowsNoOtherPartOfTheFleet() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAPackage(ROOT + "features.fleet.traefik.model")
                .should()
                .dependOnClassesThat(resideInAnyPackage(ROOT + "features.fleet..", "java.nio.file..")
                        .and(resideOutsideOfPackage(ROOT + "features.fleet.traefik.model")))
                .check(CLASSES);
    }

    /**
     * A path is known only at run time, so the rule covers all writing by the fleet, the plan, the appliers and their
     * wiring. They save their state through {@code StateFile}, but for the three classes named here, whose files are no JSON.
     */
    @Test
    void onlyRenderAndProxyFilesWriteIntoTheProxiesDirectories() {
        Stream<String> writers = CLASSES.stream()
                .filter(resideInAnyPackage(ROOT + "core..", ROOT + "features.."))
                .filter(resideOutsideOfPackages(
                        ROOT + "core.config..",
                        ROOT + "core.health..",
                        ROOT + "core.report..",
                        ROOT + "features.distribution..",
                        ROOT + "features.alerts..",
                        ROOT + "features.outputs.render..",
                        ROOT + "features.outputs.proxyfiles.."))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(isTo(WRITING)))
                .map(JavaClass::getSimpleName);

        assertThat(writers).containsOnly("CertificateStore", "DockerFilter", "OrderStateFiles");
    }

    @Test
    void theDecisionsReachNoFileSocketClockOrThread() {
        JavaMethod routing = CLASSES.get(FleetRoutingCalculator.class)
                .getMethod("decide", FleetRoutingInput.class, PreviousRoutingState.class);
        JavaMethod plan = CLASSES.get(Planner.class).getMethod("plan", long.class, PlanInput.class);

        assertThat(CallGraph.chains(routing, isTo(EFFECTS))).isEmpty();
        assertThat(CallGraph.chains(plan, isTo(EFFECTS))).isEmpty();
        assertThat(CLASSES.get(ServerStateRule.class).getCodeUnits())
                .flatMap(rules -> CallGraph.chains(rules, isTo(EFFECTS)))
                .isEmpty();
    }

    /** The plan is final. Reports may print the name of a rule, but nothing acts on it. */
    @Test
    void onlyThePlannerTellsTheRulesApart() {
        assertThat(CLASSES.get(ServerStateRule.class).getFieldAccessesToSelf())
                .extracting(access -> access.getOriginOwner().getPackageName())
                .containsOnly(ROOT + "core.plan");
    }

    @Test
    void theOverviewReadsOnlyItsState() {
        JavaMethod overview = CLASSES.get(Overview.class).getMethod("of", NodeState.class, Set.class);
        Predicate<JavaAccess<?>> live = access -> access.getTargetOwner().isAssignableTo(Stage.class)
                || access.getTargetOwner().isAssignableTo(DiagnosticsProvider.class)
                || access.getTarget()
                        .getFullName()
                        .matches(
                                ".*[.](report[.]stages|java[.]util[.]concurrent|TraefikProbeRateLimiter|LatestPlan)[.].*");

        assertThat(Stream.concat(Stream.of(overview), CLASSES.get(RequestPathTracer.class).getCodeUnits().stream())
                        .flatMap(start -> CallGraph.chains(start, live.or(isTo(EFFECTS))).stream()))
                .isEmpty();
        assertThat(overview.getAccessesToSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .containsOnly("OverviewStage");
    }

    /** The stage around the decision does save files, several calls deep. */
    @Test
    void theSearchForEffectsFindsThoseOfTheRoutingStage() {
        Stream<String> chains = CLASSES.get(RoutingDecisionLoop.class).getConstructors().stream()
                .flatMap(start -> CallGraph.chains(start, isTo(EFFECTS)).stream());

        assertThat(chains)
                .anyMatch(chain -> chain.matches(
                        ".*(RoutingStateStore|DockerFilter).* > Pending.commit > java.nio.file.Files.move.*"));
    }

    private static Predicate<JavaAccess<?>> isTo(Pattern members) {
        return access -> members.matcher(access.getTarget().getFullName()).lookingAt();
    }

    private static Pattern anyOf(String... beginnings) {
        return Pattern.compile(String.join("|", beginnings));
    }

    @Test
    void thePureCoreKnowsNeitherQuarkusNorInputAndOutput() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "core.health.verdicts..",
                        ROOT + "features.fleet.ownership..",
                        ROOT + "features.fleet.holders..",
                        ROOT + "core.plan..",
                        ROOT + "features.dns.records",
                        ROOT + "core.report.overview",
                        ROOT + "features.alerts.messages")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.quarkus..",
                        "jakarta..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.io..",
                        "io.vertx..")
                .check(CLASSES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"architecture.md", "routing.md"})
    void everyClassThatAnArchitecturePageNamesWithItsPackageExists(String page) throws IOException {
        List<String> named = Pattern.compile("`([a-z/]+)/([A-Z][A-Za-z]+)(\\.java)?`")
                .matcher(Files.readString(Path.of("docs/development", page)))
                .results()
                .map(path -> ROOT + path.group(1).replace('/', '.') + "." + path.group(2))
                .toList();

        assertThat(named)
                .isNotEmpty()
                .filteredOn(name -> !CLASSES.contain(name))
                .isEmpty();
    }

    @Test
    void theArchitecturePageListsTheRulesInTheirOrder() throws IOException {
        Stream<String> rows = Files.readAllLines(Path.of("docs/development/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| rule |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"));

        assertThat(rows.map(row -> row.split("`", -1)[1]))
                .containsExactlyElementsOf(Stream.of(ServerStateRule.values())
                        .map(ServerStateRule::word)
                        .toList());
    }

    @Nested
    class Libraries extends LibraryRules {
        Libraries() {
            super(CLASSES);
        }
    }

    @Test
    void nothingMutableIsStatic() {
        List<String> mutable = CLASSES.stream()
                .filter(type -> type.getPackageName().startsWith("org.bolabaden.outrider"))
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
                .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL))
                .map(field -> field.getFullName())
                // Written by Quarkus' bytecode for hot reload and Jacoco's for coverage, not by us.
                .filter(name -> !name.contains("$"))
                .toList();

        assertThat(mutable).isEmpty();
    }
}
