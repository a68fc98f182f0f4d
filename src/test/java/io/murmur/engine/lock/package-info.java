/// Tests of locks and fences.
@NullMarked
package io.murmur.engine.lock;

import org.jspecify.annotations.NullMarked;
