/// Implements the list commands. List elements have no names, and are addressed by rank. Start at [ListCommands].
@NullMarked
package io.murmur.engine.list;

import org.jspecify.annotations.NullMarked;
