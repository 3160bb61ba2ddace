package org.bolabaden.outrider.cli.reference;

import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider template NAME} prints a built-in template, as the beginning of a user's own. */
@Command(name = "template", description = "Prints a built-in template, to save as a file of your own.")
public final class PrintBuiltInTemplateCommand extends BaseCommand {
    @Parameters(arity = "1", paramLabel = "NAME", description = "traefik-http, haproxy-tcp or haproxy-http")
    private String name = "";

    @Override
    public Integer call() throws TemplateException {
        String bare = name.startsWith(Template.BUILTIN) ? name.substring(Template.BUILTIN.length()) : name;
        if (!Template.BUILTINS.contains(bare)) {
            throw misused("no built-in template is called '" + name + "', expected one of "
                    + String.join(", ", Template.BUILTINS));
        }
        // The command ends the last line, so the printed text equals the template.
        terminal().say(Renderer.source(Template.BUILTIN + bare).replaceFirst("\\n\\z", ""));
        return FINE;
    }
}
