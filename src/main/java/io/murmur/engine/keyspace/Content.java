package io.murmur.engine.keyspace;

import io.murmur.machine.Value;

/// What a key holds, by its type.
public sealed interface Content {
    /// The string, or the head of the collection.
    Value value();

    /// As `TYPE` shows it.
    String typeName();

    /// A string.
    record Text(Value value) implements Content {
        @Override
        public String typeName() {
            return "string";
        }
    }

    /// The head of a collection, see [Elements]. A small one is in it whole.
    record Head(CollectionType type, Value value) implements Content {
        @Override
        public String typeName() {
            return type.shown();
        }
    }
}
