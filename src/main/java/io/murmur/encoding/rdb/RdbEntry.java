package io.murmur.encoding.rdb;

import io.murmur.machine.Value;

/// An entry that [RdbFileReader] has read from a snapshot file.
public sealed interface RdbEntry {

    /// A key. Its payload is complete, but has not been decoded.
    record Stored(DumpedKey key) implements RdbEntry {}

    /// A library of `FUNCTION LOAD`.
    record Library(Value source) implements RdbEntry {}

    /// Module data that belongs to no key. Redis Stack writes such records even if no module was used.
    record ModuleRecord(String module) implements RdbEntry {}

    /// An entry that Murmur cannot import.
    ///
    /// @param name the name of the key or module
    /// @param reason why the entry cannot be imported. All entries with the same cause have the same text
    record Foreign(String name, String reason) implements RdbEntry {}
}
