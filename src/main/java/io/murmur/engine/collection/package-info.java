/// Contains the code that several collection types share: ranges, scan cursors, random selection, and blocking pops.
@NullMarked
package io.murmur.engine.collection;

import org.jspecify.annotations.NullMarked;
