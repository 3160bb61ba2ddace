package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.services.BuiltInTemplateCopyDetector;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.ExecCommandSchema;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes an entry of {@code templates:}. */
final class TemplateSchema {
    private static final List<String> BUILTINS = Template.BUILTINS;
    private static final Schema<List<String>> COMMAND =
            ExecCommandSchema.such("[\"systemctl\", \"reload\", \"haproxy\"]");
    private static final Key<String> INPUT = Key.required(
            "input",
            ScalarSchema.text(
                            "a template",
                            "a template file, or one of builtin:" + String.join(", builtin:", BUILTINS),
                            text -> Optional.of(text).filter(TemplateSchema::isTemplate),
                            schema -> schema.put(
                                    "pattern", "^(?!builtin:).+|^builtin:(" + String.join("|", BUILTINS) + ")$"))
                    .hinting(ErrorHints::path)
                    .then((input, cursor) -> Optional.of(
                            input.value().startsWith(Template.BUILTIN)
                                    ? input.value()
                                    : cursor.file()
                                            .resolve(Path.of(input.value()))
                                            .toString())),
            "The template: built in, or a file.");
    private static final Key<Path> OUTPUT = Key.required("output", FilePathSchemas.SCHEMA, "The file to write.");
    private static final Key<List<String>> VALIDATE = Key.optional(
            "validate",
            COMMAND,
            "The command that checks the new file before it replaces the old one, run without a shell.");
    private static final Key<List<String>> RELOAD =
            Key.optional("reload", COMMAND, "The command that makes the proxy read the new file, run without a shell.");

    static final Schema<Template> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping with input and output",
            List.of(INPUT, OUTPUT, VALIDATE, RELOAD),
            mapping -> new Template(
                    mapping.value(INPUT),
                    mapping.value(OUTPUT),
                    mapping.list(VALIDATE),
                    mapping.list(RELOAD),
                    BuiltInTemplateCopyDetector.of(mapping.value(INPUT), mapping.value(OUTPUT))));

    private TemplateSchema() {}

    private static boolean isTemplate(String text) {
        return text.startsWith(Template.BUILTIN)
                ? BUILTINS.contains(text.substring(Template.BUILTIN.length()))
                : FilePathSchemas.WRITTEN.parse(text).isPresent();
    }
}
