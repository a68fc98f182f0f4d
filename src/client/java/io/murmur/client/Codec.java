package io.murmur.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/// Converts values to bytes and back.
///
/// @param <T> the type of the values
public interface Codec<T> {
    /// Returns the bytes to store.
    byte[] encode(T value);

    /// Converts stored bytes back into a value.
    ///
    /// @throws IllegalArgumentException if the bytes do not encode a value of this type
    T decode(byte[] bytes);

    /// Returns a codec that stores strings in UTF-8.
    static Codec<String> text() {
        return PlainCodecs.TEXT;
    }

    /// Returns a codec that stores bytes unchanged. Arrays are equal only to themselves, so iterate over a set of
    /// them instead of calling `contains`.
    static Codec<byte[]> bytes() {
        return PlainCodecs.BYTES;
    }

    /// Returns a codec that stores values as JSON, using Jackson. Unknown properties are an error, because an
    /// update would silently drop them. For `java.time`, add Jackson's module `jsr310`.
    static <T> Codec<T> json(Class<T> type) {
        return json(JsonMapper.builder().findAndAddModules().build(), type);
    }

    /// Returns a JSON codec that uses your own mapper.
    static <T> Codec<T> json(ObjectMapper mapper, Class<T> type) {
        return json(mapper, mapper.constructType(type));
    }

    /// Returns a JSON codec for a generic type, such as `List<Order>`.
    static <T> Codec<T> json(ObjectMapper mapper, JavaType type) {
        return new Codec<>() {
            @Override
            public byte[] encode(T value) {
                try {
                    return mapper.writerFor(type).writeValueAsBytes(value);
                } catch (IOException e) {
                    throw new IllegalArgumentException("the value cannot be written as JSON: " + e.getMessage(), e);
                }
            }

            @Override
            public T decode(byte[] bytes) {
                try {
                    T value = mapper.readValue(bytes, type);
                    if (value == null) {
                        throw new IllegalArgumentException(
                                "the stored value is null instead of a " + type.toCanonical());
                    }
                    return value;
                } catch (IOException e) {
                    throw new IllegalArgumentException(
                            "the stored value is not a valid " + type.toCanonical() + ": " + e.getMessage(), e);
                }
            }
        };
    }
}
