package org.bolabaden.outrider.config.registry.load.checks;

import java.util.List;
import org.bolabaden.outrider.config.registry.checks.Check;
import org.bolabaden.outrider.config.registry.load.common.PermissionCheckedValueSchema;
import org.bolabaden.outrider.config.registry.yaml.DecodedValueLookup;
import org.bolabaden.outrider.config.registry.yaml.ExecCommandSchema;
import org.bolabaden.outrider.config.registry.yaml.Key;

/** Describes the keys of a check that runs a command. */
final class ExecCheckSchema implements CheckKind {
    private static final Key<List<String>> COMMAND = Key.optional(
            "command",
            PermissionCheckedValueSchema.command(
                    ExecCommandSchema.such("[\"/usr/lib/nagios/plugins/check_ntp\", \"-H\", \"node1\"]")),
            "The program and its arguments, run without a shell. Exit status 0 passes.");
    // A placeholder for a missing command. The mistake was reported, so this registry never takes effect.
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
    public Check build(Check.Common common, DecodedValueLookup own) {
        return new Check.Exec(
                common, own.get(COMMAND).filter(words -> !words.isEmpty()).orElse(MISSING));
    }
}
