package io.murmur.engine.keyspace;

import io.murmur.bytes.MalformedBytes;

/// The data types that are stored as a tree of [Elements].
public enum CollectionType {
    LIST("list", 'l'),
    HASH("hash", 'h'),
    SET("set", 's'),
    SORTED_SET("zset", 'z'),
    STREAM("stream", 't'),

    /// A large string, whose elements are [Chunks].
    STRING("string", Notice.TEXT);

    private final String typeName;
    private final char letter;

    CollectionType(String typeName, char letter) {
        this.typeName = typeName;
        this.letter = letter;
    }

    /// Returns the name that `TYPE` replies with.
    public String typeName() {
        return typeName;
    }

    /// Returns the letter of the type's class of keyspace events. The same letter identifies the type on disk.
    public char letter() {
        return letter;
    }

    static CollectionType fromLetter(int letter) {
        for (CollectionType type : values()) {
            if (type.letter == letter) {
                return type;
            }
        }
        throw new MalformedBytes("no collection has the type " + letter);
    }
}
