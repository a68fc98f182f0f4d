/// Exceptions for disk and file errors, and messages that give their cause and their remedy.
@NullMarked
package io.murmur.storage.failure;

import org.jspecify.annotations.NullMarked;
