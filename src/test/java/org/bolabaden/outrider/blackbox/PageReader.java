package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;

/** An operator who opens the status page because something may be wrong. */
public record PageReader(Page page) {
    /** If true, axe checks every width in both colour schemes, and the manual's screenshots are retaken. */
    private static final boolean THOROUGH = Boolean.getBoolean("outrider.update-docs");

    private static final int TABLET = 820;

    public static PageReader at(Chromium chromium, int port, String query) {
        return new PageReader(chromium.open("http://127.0.0.1:" + port + "/" + query, ColorScheme.LIGHT, Chromium.DESK)
                .page());
    }

    /** Opens an installed node's page, and pastes the token when the browser asks for a login. */
    public static PageReader withToken(Chromium chromium, int port, String token) {
        return new PageReader(chromium.open("http://127.0.0.1:" + port + "/", ColorScheme.LIGHT, Chromium.DESK, token)
                .page());
    }

    public PageReader reads(String place, String text) {
        PlaywrightAssertions.assertThat(page.locator(place))
                .containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
        return this;
    }

    /** Waits until the place does not have the text. */
    public PageReader lacks(String place, String text) {
        PlaywrightAssertions.assertThat(page.locator(place))
                .not()
                .containsText(text, new LocatorAssertions.ContainsTextOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
        return this;
    }

    PageReader clicks(String place) {
        page.locator(place).click();
        return this;
    }

    PageReader presses(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
        return this;
    }

    PageReader hasFocusOn(String text) {
        return reads("button:focus", text);
    }

    PageReader onAPhone() {
        page.setViewportSize(Chromium.PHONE, 800);
        return this;
    }

    /** The page then refreshes all its parts, as it otherwise does every ten seconds. */
    PageReader returnsToTheTab() {
        page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
        return this;
    }

    public PageReader awaits(String headline) {
        PlaywrightAssertions.assertThat(page.locator("#headline"))
                .hasText(headline, new LocatorAssertions.HasTextOptions().setTimeout(Sidecar.TIMEOUT.toMillis()));
        return this;
    }

    /**
     * Asserts that the summary has that condition, and that the headline is in view at three widths, light and dark.
     */
    PageReader findsOnTop(String condition, String headline) {
        awaits(headline);
        assertThat(page.locator("#summary").getAttribute("data-is")).isEqualTo(condition);
        for (int width : List.of(Chromium.PHONE, TABLET, Chromium.DESK)) {
            for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
                turnTo(scheme, width);
                PlaywrightAssertions.assertThat(page.locator("#headline")).isInViewport();
                page.waitForCondition(() -> page.evaluate("document.documentElement.scrollWidth <= innerWidth")
                        .equals(true));
                if (THOROUGH || (width == Chromium.PHONE && scheme == ColorScheme.DARK)) {
                    assertThat(violations(new AxeBuilder(page)))
                            .as("%s at %d", scheme, width)
                            .isEmpty();
                }
            }
        }
        return this;
    }

    static List<String> violations(AxeBuilder axe) {
        return axe.analyze().getViolations().stream()
                .map(rule -> rule.getId() + ": " + rule.getNodes().getFirst().getHtml())
                .toList();
    }

    private void turnTo(ColorScheme scheme, int width) {
        page.setViewportSize(width, 800);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
    }

    void picture(String name, ColorScheme scheme, int width) {
        if (THOROUGH) {
            turnTo(scheme, width);
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("docs/images", name + ".png")));
        }
    }
}
