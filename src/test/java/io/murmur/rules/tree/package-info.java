/// Provides our own sources as syntax trees, parsed by the compiler of the running JDK.
///
/// Start with [SourceTrees]. The checks of these trees are in `format` and `tidy`.
@NullMarked
package io.murmur.rules.tree;

import org.jspecify.annotations.NullMarked;
