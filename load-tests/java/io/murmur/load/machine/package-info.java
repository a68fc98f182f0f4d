/// Checks that nodes use the memory that they are given ([MemorySetting]).
@NullMarked
package io.murmur.load.machine;

import org.jspecify.annotations.NullMarked;
