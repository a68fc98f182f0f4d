/// Lists: elements without names, placed by rank. Entry: [ListCommands].
@NullMarked
package io.murmur.engine.list;

import org.jspecify.annotations.NullMarked;
