package org.bolabaden.outrider.features.outputs.render.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state of an output before this rendering.
 *
 * @param input the template's kind: {@code builtin:…} also for a copy, else its file
 * @param output the output's path
 * @param file its present text; empty if there is no such file
 * @param kept the texts in its history, the newest first; they are read on demand
 * @param force whether the decisions of earlier renderings are made anew
 */
public record PreviousOutput(
        String input, Path output, Optional<String> file, Supplier<List<String>> kept, boolean force) {}
