package io.murmur.tool;

import io.murmur.server.http.status.JsonFormat;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Formats the `--json` output of commands as indented JSON. Fields that are null are omitted.
public final class Json {

    private static final JsonMapper MAPPER =
            JsonFormat.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private Json() {}

    /// Returns a record as a JSON document that ends with a line break.
    public static String format(Record document) {
        return MAPPER.writeValueAsString(document) + "\n";
    }
}
