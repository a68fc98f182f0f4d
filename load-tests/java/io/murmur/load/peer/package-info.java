/// Stores for comparison that need more to start than the name of an installed program.
///
/// Entry: [CassandraTarget], [PekkoDataTarget].
@NullMarked
package io.murmur.load.peer;

import org.jspecify.annotations.NullMarked;
