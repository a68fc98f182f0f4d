/// The stores for comparison whose setup needs more than running an installed program: [CassandraTarget] and
/// [PekkoDataTarget].
@NullMarked
package io.murmur.load.peer;

import org.jspecify.annotations.NullMarked;
