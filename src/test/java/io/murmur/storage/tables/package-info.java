/// Tests of `storage.tables`.
@NullMarked
package io.murmur.storage.tables;

import org.jspecify.annotations.NullMarked;
