package org.bolabaden.outrider.core.config.load.checks;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;

/** Status codes: one ({@code 200}), a text of codes and ranges ({@code "200,301-308"}), or a list of both. */
final class HttpStatusCodesSchema implements Schema<HttpStatusRanges> {
    private static final String WORDS = "status codes from 100 to 599 such as 200, \"200-399\" or [200, 204]";
    private static final String CODE = "[1-5][0-9]{2}";
    private static final String PART = " *" + CODE + " *(?:- *" + CODE + " *)?";
    private static final ScalarSchema<HttpStatusRanges> ONE = new ScalarSchema<>(
            "a status code or range",
            WORDS,
            Set.of(Scalar.Type.TEXT, Scalar.Type.WHOLE_NUMBER),
            text -> Optional.of(HttpStatusRanges.parse(text)),
            schema -> {
                ArrayNode any = schema.putArray("anyOf");
                any.addObject().put("type", "integer").put("minimum", 100).put("maximum", 599);
                any.addObject().put("type", "string").put("pattern", "^" + PART + "(?:," + PART + ")*$");
            },
            ScalarSchema.Repeated.AMOUNTS);
    private static final ListSchema<HttpStatusRanges> SEVERAL = new ListSchema<>(ONE, 1, WORDS);

    @Override
    public Optional<HttpStatusRanges> decode(YamlNode value, YamlDecodeCursor cursor) {
        if (!(value instanceof YamlNode.Sequence)) {
            return ONE.decode(value, cursor);
        }
        List<HttpStatusRanges.Range> all = new ArrayList<>();
        SEVERAL.decode(value, cursor).ifPresent(sets -> sets.forEach(set -> all.addAll(set.ranges())));
        return all.isEmpty() ? Optional.empty() : Optional.of(new HttpStatusRanges(all));
    }

    @Override
    public ObjectNode jsonSchema() {
        ObjectNode node = ONE.jsonSchema();
        node.withArray("anyOf").add(SEVERAL.jsonSchema());
        return JsonNodeFactory.instance.objectNode().setAll(node);
    }

    @Override
    public String expected() {
        return WORDS;
    }
}
