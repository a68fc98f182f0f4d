/// The actor that exchanges sizes and uses of keys with other nodes. It runs the package `capacity`.
@NullMarked
package io.murmur.actor.capacity;

import org.jspecify.annotations.NullMarked;
