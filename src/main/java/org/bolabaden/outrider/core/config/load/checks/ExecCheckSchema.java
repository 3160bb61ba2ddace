package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ExecCommandSchema;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes the keys of a check that runs a command. */
final class ExecCheckSchema implements CheckKind {
    private static final Key<List<String>> COMMAND = Key.optional(
            "command",
            RestrictedSchema.command(
                    ExecCommandSchema.such("[\"/usr/lib/nagios/plugins/check_ntp\", \"-H\", \"node1\"]")),
            "The program and its arguments, run without a shell. Exit status 0 passes.");
    // A placeholder for a missing command. The error was reported, so this registry never takes effect.
    private static final List<String> MISSING = List.of("false");

    @Override
    public String word() {
        return "exec";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(COMMAND);
    }

    @Override
    public List<Key<?>> required() {
        return keys();
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Exec(
                common, own.get(COMMAND).filter(words -> !words.isEmpty()).orElse(MISSING));
    }
}
