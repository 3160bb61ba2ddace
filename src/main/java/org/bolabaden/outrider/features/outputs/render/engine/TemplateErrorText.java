package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.TemplateNode.Origin;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;

/**
 * Turns Qute's errors into messages in the terms of a template's author.
 *
 * @param redactor hides the template's secrets, since Qute repeats parts of the template
 */
record TemplateErrorText(
        IncludedTemplateFiles files, UndefinedTemplateVariableTracker misses, ProgramOutputRedactor redactor) {
    private static final int MAX = 600;
    private static final Pattern QUTES_PLACE =
            Pattern.compile("^(?:Rendering|Parser) error(?: in template \\[[^]]*])?(?: line \\d+)?: ?");

    /**
     * Returns an exception with a one-line message that names the place, in this template or in one that it includes.
     */
    TemplateException of(String input, Throwable thrown) {
        Optional<Origin> origin = Optional.empty();
        boolean runaway = false;
        Throwable cause = thrown;
        // Sections wrap the exceptions of their inner parts, so the innermost one has the most exact place.
        for (Throwable next = thrown; next != null; next = next.getCause()) {
            cause = next;
            Optional<Origin> before = origin;
            if (next instanceof io.quarkus.qute.TemplateException placed) {
                // An evaluated text has line numbers of its own that are in no file, so the enclosing section's place
                // is kept.
                origin = Optional.ofNullable(placed.getOrigin())
                        .filter(Origin::hasNonGeneratedTemplateId)
                        .or(() -> before);
            }
            runaway |= next instanceof RenderLimitException || next instanceof VirtualMachineError;
        }
        return new TemplateException(
                origin.map(this::place).orElse(input + ": ") + PrintableText.line(redactor.shown(describe(cause)), MAX),
                runaway);
    }

    private String place(Origin origin) {
        String file = files.file(origin.getTemplateId());
        return origin.getLine() < 1
                ? file + ": "
                : file + ":" + origin.getLine() + ":" + Math.max(1, origin.getLineCharacterStart()) + ": ";
    }

    private String describe(Throwable cause) {
        return switch (cause) {
            case OutOfMemoryError full ->
                "rendering needs more memory than there is; look for a runaway loop" + " or string";
            case StackOverflowError deep -> "its expressions or sections are nested too deep";
            case io.quarkus.qute.TemplateException error
            when error.getCodeName().equals(Optional.of("EVALUATOR_PROPERTY_NOT_FOUND")) ->
                misses.message(String.valueOf(error.getArguments().get("expression")));
            default -> {
                String text = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
                String line = text.replaceAll("\\s+", " ").strip();
                yield TemplateTypeNames.plain(QUTES_PLACE.matcher(line).replaceFirst(""));
            }
        };
    }
}
