/// What the commands of several types of collections share: ranges, cursors, random elements, taking and waiting.
@NullMarked
package io.murmur.engine.collection;

import org.jspecify.annotations.NullMarked;
