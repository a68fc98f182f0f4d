/// Binary encoding, and hashes that must be equal on all nodes.
///
/// [BytesWriter] and [BytesReader] encode and decode all rows, journal records and frames. Invalid input leads to
/// [MalformedBytes]. [ByteSlice] passes bytes on without a copy. The formats themselves are described in
/// `src/docs/internals/formats.md`. [ByteOrderMark] cleans up text files that users supply.
@NullMarked
package io.murmur.bytes;

import org.jspecify.annotations.NullMarked;
