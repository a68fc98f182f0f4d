/// Supports offline copies of a data directory, which [io.murmur.storage.OfflineCopy] makes and verifies. [Manifest]
/// lists the files of a copy, and [DatabaseCheck] reads every row.
@NullMarked
package io.murmur.storage.backup;

import org.jspecify.annotations.NullMarked;
