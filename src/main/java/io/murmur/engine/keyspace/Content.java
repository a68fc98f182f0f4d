package io.murmur.engine.keyspace;

import io.murmur.machine.Value;

/// The content of a key's row: either a whole string or the head of a collection.
public sealed interface Content {
    /// Returns the bytes of the string, or the encoded head of the collection.
    Value value();

    /// Returns the name that `TYPE` replies with.
    String typeName();

    /// Returns whether the row refers to [Pages] in other rows. Those pages must be freed when the row is replaced.
    boolean hasPages();

    /// Returns whether clients see this content as a string. Read a string with [Invocation#text] or
    /// [StoredString].
    default boolean isString() {
        return !(this instanceof Head head) || head.type() == CollectionType.STRING;
    }

    /// A string that is stored in a single row.
    record Text(Value value) implements Content {
        @Override
        public String typeName() {
            return "string";
        }

        @Override
        public boolean hasPages() {
            return false;
        }
    }

    /// The root page and the attributes of a collection or of a large string; see [Elements]. A small collection
    /// fits entirely into its head.
    record Head(CollectionType type, Value value) implements Content {
        @Override
        public String typeName() {
            return type.typeName();
        }

        @Override
        public boolean hasPages() {
            return !Page.encodesLeaf(value);
        }
    }
}
