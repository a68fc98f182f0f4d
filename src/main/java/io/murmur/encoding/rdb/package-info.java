/// Reads and writes the payloads of the Redis commands `DUMP` and `RESTORE`, which move data between Redis and
/// Murmur.
///
/// A payload consists of a type, the value as it appears in a snapshot file, the format version in 2 bytes, and a
/// checksum of all preceding bytes in 8 bytes. The sources for the format are "Redis RDB File Format" and the output
/// of Redis 4 to 8.
///
/// - [io.murmur.encoding.rdb.DumpReader] decodes untrusted payloads within limits.
/// - [io.murmur.encoding.rdb.DumpWriter] writes the oldest encodings, which all these versions can read.
/// - [io.murmur.encoding.rdb.RdbFileReader] and [io.murmur.encoding.rdb.RdbFileWriter] convert between whole snapshot
///   files and keys with such payloads.
///
/// This package only converts formats. Its callers decide which value of a key to export, and how to store an
/// imported value.
@NullMarked
package io.murmur.encoding.rdb;

import org.jspecify.annotations.NullMarked;
