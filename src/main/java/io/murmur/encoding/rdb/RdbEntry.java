package io.murmur.encoding.rdb;

/// What [RdbFileReader] finds in a snapshot file.
public sealed interface RdbEntry {

    /// A key. Its payload is complete, but has not been decoded.
    record Stored(DumpedKey key) implements RdbEntry {}

    /// Data of a module outside of keys. Redis Stack writes such records even if no module was used.
    record ModuleRecord(String module) implements RdbEntry {}

    /// Something that cannot become a key of Murmur.
    ///
    /// @param name of the key, or of the library or module
    /// @param reason the same text for all entries with the same cause
    record Foreign(String name, String reason) implements RdbEntry {

        /// A library of `FUNCTION LOAD`.
        public static Foreign library(String name) {
            return new Foreign(name, "a library of functions; Murmur has only EVAL");
        }
    }
}
