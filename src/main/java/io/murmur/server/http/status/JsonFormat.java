package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.json.JsonMapper;

/// The rules by which records become JSON documents, and back.
public final class JsonFormat {

    private JsonFormat() {}

    /// Returns the builder of a mapper that omits null fields.
    public static JsonMapper.Builder builder() {
        // Released documents have the field order and the enum names of Jackson 2. Those of older releases lack
        // numbers, which Jackson 3 would refuse.
        return JsonMapper.builderWithJackson2Defaults()
                .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
                // Helper methods such as `isReady()` must not become fields.
                .changeDefaultVisibility(
                        visibility -> visibility.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE));
    }
}
