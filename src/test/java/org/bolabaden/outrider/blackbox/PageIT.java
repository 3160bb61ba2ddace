package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status page in a real browser. */
class PageIT {
    private static final String SERVICES = """
            version: 1
            nodes:
              n1: {address: 127.0.0.1}
              n2: {address: 127.0.0.2}
            http:
              site.example:
                check: {path: /_healthz}
                backends: [{host: n1, port: %1$d}, {host: n2, port: %2$d}]
              killed.example:
                check: {path: /_healthz}
                backends: [{host: n1, port: %1$d}, {host: n2, port: %3$d}]
            tcp:
              gone:
                port: 7000
                backends: [{host: n1, port: %4$d}]
            """;

    @TempDir
    static Path directory;

    private static Nginx one;
    private static Nginx two;
    private static Nginx victim;
    private static Sidecar sidecar;
    /** One that wants a token. */
    private static Sidecar withToken;

    private static Chromium chromium;

    @BeforeAll
    static void twoSidecarsAndABrowser() throws IOException {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        one = new Nginx("one", directory).start();
        two = new Nginx("two", directory, "127.0.0.2", Sidecar.freePort()).start();
        victim = new Nginx("victim", directory, "127.0.0.2", Sidecar.freePort()).start();
        String services = SERVICES.formatted(one.port(), two.port(), victim.port(), Sidecar.freePort());
        sidecar = sidecar("open", services);
        withToken = sidecar("guarded", services)
                .environment(
                        "OUTRIDER_API_TOKEN_FILE",
                        Files.writeString(directory.resolve("token"), "s3cret\n")
                                .toString());
        withToken.launch();
        sidecar.start();
        chromium = new Chromium();
        withToken.awaitAnswer();
    }

    private static Sidecar sidecar(String name, String services) throws IOException {
        return new Sidecar(Files.createDirectory(directory.resolve(name)))
                .watcher("node: n1\n")
                .services(services);
    }

    @AfterAll
    static void stopAll() {
        Stream.of(chromium, sidecar, withToken, one, two, victim)
                .filter(Objects::nonNull)
                .forEach(PageIT::close);
    }

    private static void close(AutoCloseable one) {
        try {
            one.close();
        } catch (Exception failed) {
            throw new AssertionError(failed);
        }
    }

    @AfterEach
    void closeWindows() {
        chromium.clear();
    }

    private static String url(Sidecar of) {
        return "http://127.0.0.1:" + of.port() + "/";
    }

    private static Chromium.Window open(Sidecar of) {
        return chromium.open(url(of), ColorScheme.LIGHT, Chromium.DESK);
    }

    private static Locator cell(Page page, String service, String node) {
        return page.locator("button.cell[aria-label^=\"" + service + " on " + node + ",\"]");
    }

    private static void shows(Locator place, String text) {
        PlaywrightAssertions.assertThat(place)
                .containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
    }

    private static void gone(Locator place) {
        PlaywrightAssertions.assertThat(place)
                .isHidden(new LocatorAssertions.IsHiddenOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
    }

    private static Locator press(Locator within, String name) {
        return within.getByRole(
                AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    @Test
    @Tag("long")
    void aCertificateIsShownWithItsOriginAndItsHolders() throws IOException {
        Path imports = Files.createDirectory(directory.resolve("import"));
        Files.writeString(
                imports.resolve("shop.pem"),
                new TestAuthority(directory.resolve("ca"))
                        .issue("shop.example.org")
                        .withKey());
        try (Sidecar certified = sidecar("certified", "version: 1\n")
                .watcher("node: n1\ncertificates: {import_dir: " + imports + "}\n")
                .start()) {
            Locator section = open(certified).page().locator("#certificates");

            shows(section, "1 valid, next expiry");
            assertThat(section.innerText()).doesNotContain("shop.example.org");
            section.locator("summary").click();
            shows(section, "shop.example.org");
            shows(section, "valid until");
            shows(section, "imported by n1, stored on n1");
        }
    }

    @Test
    @Tag("long")
    void aPeerWhoseSidecarDoesNotAnswerIsNamedSo() {
        Chromium.Window window = open(sidecar);
        shows(window.page().locator("#troubles"), "Outrider on n2 does not answer");
        window.page().locator("#nodes li[title=n2] button").click();
        Locator peer = window.page().locator("#details");

        shows(peer, "its sidecar does not answer");
        shows(peer, "not seen yet");
        assertThat(window.complaints()).isEmpty();
    }

    @Test
    void itShowsWhoServesWhatAndFaultsFirst() {
        Chromium.Window window = open(sidecar);
        Page page = window.page();

        shows(cell(page, "site.example", "n1"), "serves");
        shows(cell(page, "site.example", "n2"), "standby");
        shows(cell(page, "gone", "n1"), "down");
        shows(cell(page, "gone", "n1"), "refused");
        shows(page.locator("#matrix tbody tr").first(), "service down");
        Locator cause = page.locator("#troubles li:has-text('gone') > *");
        shows(cause.first(), "refused");
        shows(cause.nth(1), "→ ");
        shows(page.locator("#nodes"), "n1 (this node)");
        shows(page.locator("#files"), "services.yaml");
        shows(page.locator("#events"), "backend down");
        cell(page, "site.example", "n1").click();
        assertThat(page.locator("#details path").getAttribute("d")).startsWith("M");
        assertThat(page.title()).endsWith("n1 · Outrider");
        assertThat(window.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void theTableHasLatencyAndWeightBesideTheNodeAlsoOnAPhone() {
        Page page = open(sidecar).page();
        shows(cell(page, "site.example", "n1"), " ms · weight 100");

        page.setViewportSize(Chromium.PHONE, 800);

        Locator line = page.locator("#matrix tr:has-text('site.example') .rate");
        shows(line, "n1: ");
        shows(line, " ms · weight 100");
    }

    @Test
    @Tag("long")
    void notesAndRoutineEventsAreFoldedAway() {
        Page page = open(sidecar).page();
        shows(page.locator("#events > ol"), "backend down");
        shows(page.locator("#events details:not([open])"), "services.yaml loaded");
        shows(page.locator("#matrix ~ #notes"), "not verified");

        assertThat(page.locator("#events").innerText()).doesNotContain("services.yaml loaded");
        assertThat(page.locator("#notes").innerText()).doesNotContain("→");
        page.locator("#notes summary").first().click();
        assertThat(page.locator("#notes").innerText()).contains("→");
    }

    @Test
    void aKilledBackendShowsByItself() {
        Chromium.Window window = open(sidecar);
        Page page = window.page();
        Locator killed = cell(page, "killed.example", "n2");
        shows(killed, "standby");
        shows(page.locator("#live"), "Live");

        victim.kill();

        shows(killed, "down");
        shows(page.locator("#news"), "backend down killed.example");
        assertThat(window.complaints()).isEmpty();
        victim.start();
        shows(killed, "standby");
    }

    @Test
    void nothingThatIsWrittenIntoThePageIsRunAndTheBrowserSaysSo() {
        Chromium.Window window = open(sidecar);

        Object run = window.page().evaluate("""
                () => {
                  const script = document.createElement('script');
                  script.textContent = 'window.owned = 1';
                  document.head.append(script);
                  document.body.insertAdjacentHTML('beforeend', '<img src=x onerror="window.owned = 2">');
                  return window.owned ?? 'no';
                }""");

        assertThat(run).isEqualTo("no");
        // The other tests ask for no complaint: this is what one would look like.
        await().atMost(TIMEOUT)
                .until(() -> window.complaints().stream()
                                .filter(complaint -> complaint.contains("Content Security Policy"))
                                .count()
                        >= 2);
    }

    @Test
    @Tag("long")
    void theFilterFindsServicesNodesAndStates() {
        Page page = open(sidecar).page();
        shows(cell(page, "gone", "n1"), "down");
        Locator rows = page.locator("#matrix tbody tr:visible");

        page.getByLabel("Filter").fill("n2 site");
        PlaywrightAssertions.assertThat(rows).hasCount(1);
        shows(rows, "site.example");
        page.getByLabel("Filter").fill("down");
        shows(page.locator("#count"), "1 of 3");
        page.getByLabel("Filter").fill("");
        page.getByLabel("Hide healthy services").check();
        gone(cell(page, "site.example", "n1"));
    }

    @Test
    @Tag("long")
    void theKeyboardAloneGetsAnExplanation() {
        Chromium.Window window = open(sidecar);
        Page page = window.page();
        shows(cell(page, "gone", "n1"), "down");

        page.getByLabel("Hide healthy services").focus();
        page.keyboard().press("Tab");
        page.keyboard().press("ArrowRight");
        page.keyboard().press("Enter");

        Locator sheet = page.locator("#details");
        shows(sheet, "Last failure");
        shows(sheet, "What happened");
        page.keyboard().press("Escape");
        gone(sheet);
        PlaywrightAssertions.assertThat(cell(page, "gone", "n1")).isFocused();
        page.keyboard().press("Tab");
        assertThat(page.locator("#matrix :focus").count())
                .as("one stop for the whole grid")
                .isZero();
        assertThat(window.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void backClosesTheDetailsAlsoThoseOfALinkAndCloseLeavesNoStepToGoBack() {
        Page page = open(sidecar).page();
        Locator sheet = page.locator("#details");
        cell(page, "gone", "n1").click();
        shows(sheet, "Last failure");

        page.goBack();
        gone(sheet);
        assertThat(page.url()).isEqualTo(url(sidecar));
        page.goForward();
        press(sheet, "Close").click();
        page.waitForURL(url(sidecar));
        page.goBack();
        assertThat(page.url()).isEqualTo("about:blank");

        page.navigate(url(sidecar) + "?service=gone");
        shows(sheet, "Backends");
        page.goBack();
        gone(sheet);
        assertThat(page.url()).isEqualTo(url(sidecar));
    }

    @Test
    @Tag("long")
    void anUpdateKeepsTheSelectedText() {
        Page page = open(sidecar).page();
        cell(page, "gone", "n1").click();
        Locator lastCheck = page.locator("#details dt:text-is('Last check') + dd time");
        String earlier = lastCheck.getAttribute("datetime");
        page.locator("#details dt:text-is('Why') + dd").selectText();
        Object selected = page.evaluate("getSelection().toString()");

        page.waitForCondition(() -> {
            new PageReader(page).returnsToTheTab();
            return !lastCheck.getAttribute("datetime").equals(earlier);
        });

        assertThat(page.evaluate("getSelection().toString()"))
                .isEqualTo(selected)
                .asString()
                .contains("refused");
    }

    @Test
    @Tag("long")
    void theDetailsOfATcpServiceHaveTheLineForAContainer() {
        Page page = open(sidecar).page();

        page.navigate(page.url().replaceFirst("[?#].*", "") + "?service=gone");

        shows(page.locator("#details"), "gone:7000");
        shows(page.locator("#details"), "extra_hosts: [\"gone:host-gateway\"]");
    }

    @Test
    @Tag("long")
    void theDetailsOfASiteListTheStepsOfAClient() {
        Chromium.Window window = open(sidecar);
        Page page = window.page();

        page.navigate(page.url().replaceFirst("[?#].*", "") + "?service=site.example");

        shows(page.locator("#details"), "A request for site.example at this node");
        shows(page.locator("#details .steps li").last(), "✓ Container");
        assertThat(page.locator("#details .steps li").count()).isEqualTo(6);
        assertThat(window.complaints()).isEmpty();
    }

    @Test
    void aBackendIsDrainedAndUndrainedByClick() {

        Page page = open(sidecar).page();
        Locator drained = cell(page, "site.example", "n1");
        Locator sheet = page.locator("#details");
        drained.click();
        sheet.getByLabel("Reason").fill("a new kernel");

        press(sheet, "Drain").click();

        shows(drained, "drained");
        shows(page.locator("#drains"), "a new kernel");
        shows(cell(page, "site.example", "n2"), "serves");
        sheet.getByLabel("What").selectOption("service site.example");
        press(sheet, "Drain").click();
        shows(sheet.locator(".said"), "Drain anyway");
        assertThat(sheet.locator(".said").innerText()).doesNotContain("--");
        press(sheet, "Drain anyway").click();
        shows(cell(page, "site.example", "n2"), "drained");
        press(sheet, "End drain of site.example").click();
        press(sheet, "End drain of site.example/n1:" + one.port()).click();
        shows(drained, "serves");
        gone(page.locator("#drains"));
    }

    @Test
    void whoChangesSomethingIsAskedForTheToken() {
        Page page = open(withToken).page();
        shows(cell(page, "site.example", "n1"), "serves");
        Locator dialog = page.locator("#token");

        page.evaluate("() => { import('/page/sidecar.js').then((module) => module.change('POST', 'api/v1/reload'))"
                + ".then((done) => (window.done = done)); }");

        shows(dialog, "Token needed");
        dialog.getByLabel("Token").fill("wrong");
        press(dialog, "Go on").click();
        shows(dialog, "not accepted");
        dialog.getByLabel("Token").fill("“s3cret”");
        press(dialog, "Go on").click();
        page.waitForCondition(() -> dialog.getByLabel("Token").inputValue().isEmpty());
        shows(dialog, "not accepted");
        assertThat(page.evaluate("sessionStorage.length"))
                .as("no refused token outlives a reload")
                .isEqualTo(0);
        dialog.getByLabel("Token").fill("s3cret");
        page.keyboard().press("Enter");
        page.waitForCondition(() -> Boolean.TRUE.equals(page.evaluate("window.done")));
        gone(dialog);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 200", "localhost, 200"})
    void thePageMayChangeSomethingOnThisMachine(String host, int status) {
        Page page = chromium.open("http://" + host + ":" + sidecar.port() + "/", ColorScheme.LIGHT, Chromium.DESK)
                .page();

        Object answered = page.evaluate("fetch('api/v1/reload', {method: 'POST'}).then((answer) => answer.status)");

        assertThat(answered).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"DARK, 1280", "LIGHT, 390"})
    void nobodyIsLeftOut(ColorScheme scheme, int width) {
        Page page = chromium.open(url(sidecar), scheme, width).page();
        shows(cell(page, "gone", "n1"), "down");
        assertThat(PageReader.violations(new AxeBuilder(page))).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth"))
                .as("nothing to scroll sideways")
                .isEqualTo(0);

        cell(page, "gone", "n1").click();
        shows(page.locator("#details"), "Last failure");

        assertThat(PageReader.violations(new AxeBuilder(page).include("#details")))
                .isEmpty();
    }

    @Test
    void aSidecarThatIsAwayIsToldAndFoundAgain() {
        Page page = open(withToken).page();
        shows(cell(page, "site.example", "n1"), "serves");

        withToken.kill();

        shows(page.locator("#away"), "Last seen at");
        shows(page.locator("#live"), "No answer");
        shows(cell(page, "site.example", "n1"), "? unknown");
        shows(cell(page, "site.example", "n1"), "last seen: serves");
        withToken.start();
        gone(page.locator("#away"));
        shows(page.locator("#live"), "Live");
    }

    @Test
    void itIsServedWholeByTheSidecarAlone() throws Exception {
        // The overview is in it, and changes until then.
        sidecar.awaitEvent("peer_down", any -> true);
        HttpResponse<String> page = ask("", request -> request.header("Accept", "*/*"));

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Type").orElse("")).startsWith("text/html");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
                .contains("default-src 'none'", "script-src 'self'");
        assertThat(page.headers().firstValue("Cache-Control")).contains("no-cache");
        String tag = page.headers().firstValue("ETag").orElseThrow();
        assertThat(ask("", request -> request.header("If-None-Match", tag)).statusCode())
                .isEqualTo(304);
        HttpResponse<String> head = ask("", request -> request.method("HEAD", HttpRequest.BodyPublishers.noBody()));
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.headers().firstValue("ETag")).contains(tag);
        assertThat(ask("page/none.js", request -> request).statusCode()).isEqualTo(404);
        assertThat(ask("page/app.js", request -> request.header("Accept-Encoding", "gzip"))
                        .headers()
                        .firstValue("Content-Encoding"))
                .contains("gzip");
        assertThat(ask("api/v1/page?latency=true", request -> request.header("Accept-Encoding", "gzip"))
                        .headers()
                        .firstValue("Content-Encoding"))
                .contains("gzip");
    }

    @Test
    void whatItIsDrawnFromIsShort() {
        var page = sidecar.get("/api/v1/page?service=site.example&latency=true").json();

        assertThat(page.path("nodes")).hasSize(2);
        assertThat(page.path("services")).hasSize(1);
        var backend = page.path("services").get(0).path("backends").get(0);
        assertThat(backend.path("node").asText()).isEqualTo("n1");
        assertThat(backend.path("serving").asBoolean()).isTrue();
        assertThat(backend.path("latency").get(0).asInt()).isPositive();
        assertThat(sidecar.get("/api/v1/page").json().path("services")).hasSize(3);
        assertThat(sidecar.get("/api/v1/page").body()).doesNotContain("latency");
    }

    private static HttpResponse<String> ask(String path, UnaryOperator<HttpRequest.Builder> with) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = with.apply(HttpRequest.newBuilder(URI.create(url(sidecar) + path)))
                    .build();
            return DescribedResponses.checked(client.send(
                    request,
                    head -> head.headers().firstValue("Content-Encoding").isPresent()
                            ? HttpResponse.BodySubscribers.mapping(
                                    HttpResponse.BodySubscribers.ofByteArray(), DescribedResponses::unzipped)
                            : HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8)));
        }
    }
}
