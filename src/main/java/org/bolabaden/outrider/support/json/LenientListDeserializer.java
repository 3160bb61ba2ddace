package org.bolabaden.outrider.support.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.type.CollectionType;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Has the mapper read a list of {@link SkipIfInvalidRecord}s entry by entry, and leave out the invalid ones. */
final class LenientListDeserializer extends SimpleDeserializers {
    private static final long serialVersionUID = 1;

    @Override
    public @Nullable JsonDeserializer<?> findCollectionDeserializer(
            CollectionType type,
            DeserializationConfig config,
            BeanDescription description,
            TypeDeserializer entryType,
            JsonDeserializer<?> entryDeserializer) {
        Class<?> entry = type.getContentType().getRawClass();
        return SkipIfInvalidRecord.class.isAssignableFrom(entry)
                ? new ValidEntries(entry.asSubclass(SkipIfInvalidRecord.class))
                : null;
    }

    private static final class ValidEntries extends JsonDeserializer<List<?>> {
        private final Class<? extends SkipIfInvalidRecord> entry;

        ValidEntries(Class<? extends SkipIfInvalidRecord> entry) {
            this.entry = entry;
        }

        @Override
        public List<?> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode list = context.readTree(parser);
            return list.valueStream()
                    .flatMap(one -> JsonRecordCodec.readIfValid(one, entry).stream())
                    .toList();
        }

        @Override
        public List<?> getEmptyValue(DeserializationContext context) {
            return List.of();
        }
    }
}
