package org.bolabaden.outrider.features.outputs.traefik.check;

import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/** Reports references to elements that are not defined. */
record UndefinedReferenceCheck(DynamicConfigNameIndex definitions, ConfigFileErrors errors) {
    /** Checks the reference in a key, if the key is set. */
    void one(String what, Table table, String key, ConfigElementKind kind) {
        table.scalar(key).filter(name -> !name.text().isEmpty()).ifPresent(name -> resolve(what, name, kind));
    }

    /** Checks each reference in a key's list. */
    void all(String what, Table table, String key, ConfigElementKind kind) {
        table.scalars(key).forEach(name -> resolve(what, name, kind));
    }

    void resolve(String what, Scalar name, ConfigElementKind kind) {
        if (!definitions.exists(kind, name.text())) {
            errors.add(name.line(), what + ": there is no " + kind.noun() + " " + name.shown());
        }
    }
}
