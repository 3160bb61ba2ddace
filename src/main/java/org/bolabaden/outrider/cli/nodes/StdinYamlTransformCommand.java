package org.bolabaden.outrider.cli.nodes;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.NodeAddressEdit;
import org.bolabaden.outrider.cli.edit.PublishedDnsAddressEditor;
import org.bolabaden.outrider.cli.edit.YamlFlattener;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.support.files.UnicodeText;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * A command that reads a YAML file from standard input for the scripts of helm-free-deploy. It needs no configuration
 * and no sidecar, so the scripts can run it in a container without mounts.
 */
@Command
@RegisterForReflection
abstract class StdinYamlTransformCommand extends BaseCommand {
    abstract String filter(String file);

    @Override
    public Integer call() throws IOException {
        try {
            String file = UnicodeText.of(System.in.readAllBytes());
            Terminal terminal = terminal();
            terminal.print(filter(file));
            terminal.out().flush();
            return FINE;
        } catch (YamlEngineException unreadable) {
            // The parser's message quotes the file, which may hold a secret.
            throw new IOException("the file is not valid YAML; 'outrider lint' shows the line");
        }
    }

    @Command(name = "keys", hidden = true, description = "Prints each key and value of a YAML file on a line.")
    static final class Keys extends StdinYamlTransformCommand {
        @Override
        String filter(String file) {
            return YamlFlattener.of(file).stream().map(line -> line + "\n").collect(Collectors.joining());
        }
    }

    @Command(name = "readdress", hidden = true, description = "Prints a YAML file with a node's new address.")
    static final class Readdress extends StdinYamlTransformCommand {
        @Parameters(index = "0", paramLabel = "FORMER")
        String from = "";

        @Parameters(index = "1", paramLabel = "NEW")
        String to = "";

        @Override
        String filter(String file) {
            return new NodeAddressEdit(from, to).in(file);
        }
    }

    @Command(name = "publish", hidden = true, description = "Prints watcher.yaml with another address in dns.address.")
    static final class Publish extends StdinYamlTransformCommand {
        @Parameters(index = "0", paramLabel = "ADDRESS")
        String address = "";

        @Override
        String filter(String file) {
            return PublishedDnsAddressEditor.set(file, address);
        }
    }
}
