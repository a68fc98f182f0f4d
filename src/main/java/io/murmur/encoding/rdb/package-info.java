/// Reads and writes the payloads of the Redis commands `DUMP` and `RESTORE`, which move data between Redis and Murmur.
///
/// A payload holds a type, the value as in a snapshot file, the version of that file in 2 bytes, and a checksum of
/// everything before it in 8 bytes. Sources: "Redis RDB File Format", and the output of Redis 4 to 8.
/// [io.murmur.encoding.rdb.DumpReader] reads untrusted bytes within limits. [io.murmur.encoding.rdb.DumpWriter]
/// writes the oldest encodings, which all these versions read. This package does not decide which value of a key is
/// shown, or how one is written.
///
/// [io.murmur.encoding.rdb.RdbFileReader] and [io.murmur.encoding.rdb.RdbFileWriter] convert between whole snapshot
/// files and keys with such payloads.
@NullMarked
package io.murmur.encoding.rdb;

import org.jspecify.annotations.NullMarked;
