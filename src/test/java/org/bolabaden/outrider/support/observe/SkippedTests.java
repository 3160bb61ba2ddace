package org.bolabaden.outrider.support.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * Appends each skipped test and its reason to the file that {@code OUTRIDER_SKIPPED} names, for the summary of
 * {@code ./verify}. Surefire only counts skipped tests, and says nothing at all of a class whose {@code @BeforeAll}
 * gave up.
 */
public final class SkippedTests implements TestWatcher, AfterAllCallback, AfterClassTemplateInvocationCallback {
    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
        note(context, reason.orElse(null));
    }

    @Override
    public void testAborted(ExtensionContext context, Throwable cause) {
        note(context, cause == null ? null : cause.getMessage());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException()
                .filter(TestAbortedException.class::isInstance)
                .ifPresent(cause -> testAborted(context, cause));
    }

    @Override
    public void afterClassTemplateInvocation(ExtensionContext context) {
        afterAll(context);
    }

    private static void note(ExtensionContext context, String reason) {
        String file = System.getenv("OUTRIDER_SKIPPED");
        if (file == null) {
            return;
        }
        String test = context.getRequiredTestClass().getSimpleName()
                + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
        String why = Objects.requireNonNullElse(reason, "no reason is given")
                .replaceFirst("^[Aa]ssumption (failed|was not met due to): ", "")
                .replaceAll("\\s+", " ");
        try {
            Files.writeString(
                    Path.of(file), test + ": " + why + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
