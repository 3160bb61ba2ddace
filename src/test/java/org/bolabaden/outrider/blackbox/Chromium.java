package org.bolabaden.outrider.blackbox;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.process.Programs;

/** The machine's own Chromium without a window, driven by Playwright. */
public final class Chromium implements AutoCloseable {
    /**
     * The headless shell is preferred to the full browser, which has the same engine but also draws a toolbar for each
     * window.
     */
    private static final Path PROGRAM = Programs.find("chromium-headless-shell")
            .or(() -> Programs.find("chromium"))
            .orElse(Path.of("chromium-headless-shell"));

    static final int DESK = 1280;
    static final int PHONE = 390;

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright
            .chromium()
            .launch(new BrowserType.LaunchOptions()
                    .setExecutablePath(PROGRAM)
                    .setArgs(List.of(
                            "--headless",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--disable-dev-shm-usage",
                            "--disable-quic",
                            "--no-first-run",
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync")));
    private final List<BrowserContext> contexts = new ArrayList<>();

    /** Returns true if Chromium is installed. Always true in CI, so that a missing browser fails the tests. */
    public static boolean installed() {
        return Files.isExecutable(PROGRAM) || "true".equals(System.getenv("CI"));
    }

    /**
     * A window.
     *
     * @param complaints what the page wrote to the console as an error, and what it did not catch
     */
    record Window(Page page, List<String> complaints) {}

    /** Opens a window in a fresh browser context. */
    Window open(String url, ColorScheme scheme, int width) {
        return open(url, new Browser.NewContextOptions().setColorScheme(scheme).setViewportSize(width, 800));
    }

    /** Opens a window that answers an HTTP login prompt with that password. */
    Window open(String url, ColorScheme scheme, int width, String password) {
        return open(
                url,
                new Browser.NewContextOptions()
                        .setColorScheme(scheme)
                        .setViewportSize(width, 800)
                        .setHttpCredentials("anybody", password));
    }

    Window withoutScripts(String url) {
        return open(url, new Browser.NewContextOptions().setJavaScriptEnabled(false));
    }

    private Window open(String url, Browser.NewContextOptions options) {
        BrowserContext context = browser.newContext(options);
        contexts.add(context);
        context.setDefaultTimeout(Sidecar.TIMEOUT.toMillis());
        List<String> complaints = new ArrayList<>();
        Page page = context.newPage();
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                complaints.add(message.text());
            }
        });
        page.onPageError(complaints::add);
        page.navigate(url);
        return new Window(page, complaints);
    }

    /** Closes all windows. */
    void clear() {
        contexts.forEach(BrowserContext::close);
        contexts.clear();
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
