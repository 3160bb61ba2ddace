package org.bolabaden.outrider;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The picture of docs/development/architecture.md, held. */
@Tag("untimed")
class ArchitectureTest {
    private static final String ROOT = "org.bolabaden.outrider.";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.bolabaden.outrider");

    /** What each stage may import of ours; the order is the order of the picture. */
    private static final Map<String, Set<String>> MAY_IMPORT = allowed();

    /** What any stage may import to tell the overview of a fault. */
    private static final Set<String> TELL_A_CAUSE =
            Set.of(ROOT + "overview.Cause", ROOT + "overview.CauseSource", ROOT + "overview.Condition");

    private static Map<String, Set<String>> allowed() {
        Map<String, Set<String>> map = new LinkedHashMap<>();
        map.put("observe", Set.of());
        map.put("process", Set.of());
        map.put("systemd", imports("process observe"));
        map.put("files", imports("observe"));
        map.put("secret", imports("observe"));
        map.put("registry", imports("files secret observe"));
        map.put("tls", imports("secret registry observe"));
        map.put("names", imports("registry"));
        map.put("http", imports("names process"));
        map.put("redis", imports("secret tls names registry observe"));
        map.put("distribution", imports("files secret process registry observe"));
        map.put("notify", imports("http secret tls names registry observe"));
        map.put("probe", imports("redis secret tls process registry observe"));
        map.put("health", imports("probe registry observe"));
        map.put("sentinel", imports("files redis secret tls names registry observe"));
        map.put("drain", imports("files registry observe"));
        map.put("watch", imports("discovery health probe registry observe"));
        map.put("ownership", imports("registry"));
        map.put("discovery", imports("ownership overview files http names traefik registry observe"));
        map.put("docker", imports("ownership overview files http traefik process registry observe"));
        map.put(
                "certificates",
                imports(
                        "frontdoor discovery traefik dns http names haproxy render process files secret tls registry observe"));
        map.put(
                "peers",
                imports(
                        "distribution certificates docker discovery http files redis secret tls names drain probe health registry observe"));
        map.put("dns", imports("http secret registry observe"));
        map.put("plan", imports("drain sentinel health registry observe"));
        map.put("render", imports("files secret plan process registry observe"));
        map.put("haproxy", imports("files render plan drain sentinel health process registry observe"));
        map.put("traefik", imports("files http tls render registry observe"));
        map.put("importing", imports("docker traefik haproxy secret registry observe"));
        map.put("beside", imports("docker traefik registry observe"));
        map.put("overview", imports("drain health registry observe"));
        map.put("frontdoor", imports("overview traefik render plan tls registry observe"));
        map.put("outliers", imports("overview traefik plan health probe registry observe"));
        map.put("history", imports("overview files health registry observe"));
        map.put("statuspage", imports("history overview registry observe"));
        map.put("otlp", imports("secret health probe registry observe"));
        map.put(
                "stages",
                imports(
                        "outliers certificates history overview traefik otlp docker discovery distribution haproxy render plan dns peers drain sentinel health probe registry"
                                + " observe"));
        map.put(
                "api",
                imports(
                        "certificates stages history overview docker files secret tls peers discovery distribution traefik haproxy render plan dns drain"
                                + " sentinel health probe process registry observe"));
        map.put(
                "sidecar",
                imports(
                        "ownership outliers frontdoor certificates api stages statuspage history otlp docker files systemd notify discovery distribution traefik haproxy render plan dns"
                                + " peers drain sentinel watch health probe process registry observe"));
        map.put(
                "cli",
                imports(
                        "ownership sidecar api history overview importing beside docker http files secret tls notify discovery dns traefik haproxy render plan drain sentinel"
                                + " health probe process registry observe"));
        return map;
    }

    private static Set<String> imports(String stages) {
        return Set.of(stages.split(" "));
    }

    @Test
    void importsPointOnlyTowardsThePlansInputs() {
        List<String> wrong = CLASSES.stream()
                .flatMap(from -> from.getDirectDependenciesFromSelf().stream())
                .filter(dependency ->
                        dependency.getTargetClass().getPackageName().startsWith(ROOT))
                .filter(dependency -> !mayImport(dependency.getOriginClass(), dependency.getTargetClass()))
                .map(dependency -> dependency.getDescription())
                .toList();

        assertThat(wrong).isEmpty();
    }

    private static boolean mayImport(JavaClass from, JavaClass to) {
        String stage = stage(from);
        return stage.isEmpty()
                || stage.equals(stage(to))
                || TELL_A_CAUSE.contains(file(to))
                || MAY_IMPORT.getOrDefault(stage, Set.of()).contains(stage(to));
    }

    // The first package below ours; empty for the composition root itself.
    private static String stage(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT) ? name.substring(ROOT.length()).split("\\.", -1)[0] : "";
    }

    @Test
    void theModelOfTraefikKnowsOnlyTheRegistrysReaders() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAPackage(ROOT + "traefik.model")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + "render..", ROOT + "discovery..", ROOT + "traefik", "java.nio.file..")
                .check(CLASSES);
    }

    @Test
    void routerFileIsTheOnlyWriterOfOutridersOwnRouters() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAPackage(ROOT + "traefik..")
                .and()
                .haveNameNotMatching(".*[.](RouterFile|TraefikMemory)")
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "a file is written or deleted",
                                call -> call.getTargetOwner().getSimpleName().equals("AtomicFile")
                                        || (call.getTargetOwner().isEquivalentTo(Files.class)
                                                && call.getName()
                                                        .matches(
                                                                "(write|delete|move|copy|create|newOutput|newBufferedWriter).*"))))
                .check(CLASSES);
    }

    @Test
    void everyPackageIsAStageOfThePicture() {
        Set<String> stages = new TreeSet<>();
        CLASSES.forEach(type -> stages.add(stage(type)));
        stages.remove("");

        assertThat(MAY_IMPORT.keySet()).containsAll(stages);
    }

    @Test
    void theTopPackageHasMainAlone() {
        assertThat(CLASSES.stream().filter(type -> stage(type).isEmpty()).map(JavaClass::getSimpleName))
                .containsOnly("Main", "package-info");
    }

    @Test
    void everyNameOfAClassStandsForOneThing() {
        Map<String, List<String>> homes = CLASSES.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(
                        JavaClass::getSimpleName, Collectors.mapping(JavaClass::getPackageName, Collectors.toList())));

        assertThat(homes).allSatisfy((name, packages) -> assertThat(packages).hasSize(1));
    }

    @Test
    void noStageIsPartOfACycle() {
        slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void noPackageIsPartOfACycle() {
        slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** Its value, its keys, what is said, and a line in two tables: docs/development/architecture.md tells how to add one. */
    @ParameterizedTest
    @ValueSource(strings = {"Dns", "Grpc"})
    void aKindOfCheckTakesFiveFiles(String kind) {
        Pattern named = Pattern.compile(".*[.](Check[$]" + kind + "|" + kind + "(CheckSchema|Prober))([$].*)?");
        Predicate<JavaClass> isOfIt = type -> named.matcher(type.getName()).matches();
        Set<String> files = CLASSES.stream()
                .filter(type -> isOfIt.test(type)
                        || type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(dependency -> isOfIt.test(dependency.getTargetClass())))
                .map(type -> type.getName().replaceFirst("[$].*", "").replaceFirst(".*[.]", ""))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(files)
                .containsExactly("Check", "CheckKinds", kind + "CheckSchema", kind + "Prober", "PreparedCheck");
    }

    @Test
    void thePureCoreKnowsNeitherQuarkusNorInputAndOutput() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideInAnyPackage(
                        ROOT + "health..", ROOT + "plan..", ROOT + "overview", ROOT + "notify", ROOT + "dns")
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

    @Test
    void everyClassThatTheArchitecturePageNamesWithItsPackageExists() throws IOException {
        List<String> named = Pattern.compile("`([a-z/]+)/([A-Z][A-Za-z]+)(\\.java)?`")
                .matcher(Files.readString(Path.of("docs/development/architecture.md")))
                .results()
                .map(path -> ROOT + path.group(1).replace('/', '.') + "." + path.group(2))
                .toList();

        assertThat(named)
                .isNotEmpty()
                .filteredOn(name -> !CLASSES.contain(name))
                .isEmpty();
    }

    private static String file(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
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
