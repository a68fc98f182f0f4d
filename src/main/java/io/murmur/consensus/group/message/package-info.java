/// The messages between callers, leaders and replicas of a group, the operations that they carry, and their binary
/// formats.
///
/// Start reading at [GroupMessage]. The formats are released, and `src/main/java/io/murmur/consensus/FORMATS.md`
/// describes them.
@NullMarked
package io.murmur.consensus.group.message;

import org.jspecify.annotations.NullMarked;
