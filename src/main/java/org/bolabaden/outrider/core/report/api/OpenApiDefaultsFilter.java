package org.bolabaden.outrider.core.report.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.support.events.EventSchema;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/**
 * Writes the rules that hold for all routes into the OpenAPI document, so that no resource has to repeat them. Only the
 * build runs this class, after it has read the resources and {@code META-INF/openapi.yaml}.
 */
public final class OpenApiDefaultsFilter implements OASFilter {
    /** The name of the schema of a list of events. */
    static final String EVENTS = "Events";

    /** A report for peers leaves out its empty lists too, so these records promise no field. */
    private static final Set<String> SPARSE = Set.of("NodeReportJson", "GoneReportJson");

    /**
     * Any request can be refused before it reaches its resource, and {@link ErrorResponses} gives all errors one form.
     */
    @Override
    public Operation filterOperation(Operation operation) {
        operation.getResponses().getAPIResponses().forEach((status, response) -> {
            if (status.matches("[45].*") && response.getRef() == null) {
                response.setContent(OASFactory.createContent()
                        .addMediaType(
                                ErrorResponses.MEDIA_TYPE,
                                OASFactory.createMediaType()
                                        .schema(OASFactory.createSchema().ref("Problem"))));
            }
        });
        operation
                .getResponses()
                .addAPIResponse("4XX", OASFactory.createAPIResponse().ref("Refused"))
                .addAPIResponse("5XX", OASFactory.createAPIResponse().ref("Failed"));
        return operation;
    }

    /**
     * Plain text is a string, whichever Java type writes it. The parameter {@code qs} only ranks methods, and no client
     * asks for it.
     */
    @Override
    public APIResponse filterAPIResponse(APIResponse response) {
        if (response.getContent() == null) {
            return response;
        }
        Content content = OASFactory.createContent();
        response.getContent().getMediaTypes().forEach((type, body) -> {
            if (type.startsWith("text/plain")) {
                body.setSchema(OASFactory.createSchema().addType(SchemaType.STRING));
            }
            content.addMediaType(type.replaceFirst(";qs=.*", ""), body);
        });
        return response.content(content);
    }

    /** The scanner takes an optional JSON tree for a list without items, because a tree is iterable. */
    @Override
    public Schema filterSchema(Schema schema) {
        boolean tree = allowsNull(schema) && schema.getType().contains(SchemaType.ARRAY) && schema.getItems() == null;
        return tree ? OASFactory.createSchema().ref("PeerData") : schema;
    }

    @Override
    public void filterOpenAPI(OpenAPI document) {
        // Each release may add kinds of cause, so the document promises no list of them.
        document.getComponents().removeSchema("CauseKind");
        Optional.ofNullable(document.getComponents().getSchemas().get("Cause"))
                .ifPresent(cause ->
                        cause.addProperty("kind", OASFactory.createSchema().addType(SchemaType.STRING)));
        document.getComponents().getSchemas().forEach((name, schema) -> {
            if (schema.getProperties() != null) {
                describeAbsence(schema, !SPARSE.contains(name));
            }
        });
        document.getComponents()
                .addSchema("Event", event())
                .addSchema(
                        EVENTS,
                        OASFactory.createSchema()
                                .addType(SchemaType.ARRAY)
                                .items(OASFactory.createSchema().ref("Event")));
    }

    /**
     * The scanner takes an {@code Optional} for a field that may be null. Responses leave such a field out, and have
     * all others.
     */
    private static void describeAbsence(Schema record, boolean hasAllOthers) {
        for (Map.Entry<String, Schema> field :
                List.copyOf(record.getProperties().entrySet())) {
            Optional<Schema> present = withoutNull(field.getValue());
            if (present.isPresent()) {
                record.addProperty(field.getKey(), present.get());
            } else if (hasAllOthers) {
                record.addRequired(field.getKey());
            }
        }
    }

    /** Returns the schema of the field's values other than null; empty if it does not allow null. */
    private static Optional<Schema> withoutNull(Schema field) {
        List<Schema> choices = Objects.requireNonNullElse(field.getAnyOf(), List.of());
        if (choices.stream().anyMatch(OpenApiDefaultsFilter::allowsNull)) {
            return choices.stream().filter(choice -> !allowsNull(choice)).findFirst();
        }
        return allowsNull(field)
                ? Optional.of(field.type(field.getType().stream()
                        .filter(type -> type != SchemaType.NULL)
                        .toList()))
                : Optional.empty();
    }

    private static boolean allowsNull(Schema schema) {
        return schema.getType() != null && schema.getType().contains(SchemaType.NULL);
    }

    /** An event has no record, so its fields come from the schema that {@code outrider schema event} prints. */
    private static Schema event() {
        try {
            return converted(JsonTrees.parse(EventSchema.text()));
        } catch (JsonProcessingException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }

    private static Schema converted(JsonNode json) {
        Schema schema = OASFactory.createSchema()
                .addType(SchemaType.valueOf(json.path("type").asText().toUpperCase(Locale.ROOT)))
                .description(json.path("description").textValue());
        json.path("enum").forEach(word -> schema.addEnumeration(word.asText()));
        json.path("required").forEach(name -> schema.addRequired(name.asText()));
        json.path("properties")
                .properties()
                .forEach(field -> schema.addProperty(field.getKey(), converted(field.getValue())));
        return schema;
    }
}
