/// Converts between the arguments and results of the typed methods, and the words and replies of commands.
@NullMarked
package io.murmur.client.internal.typed;

import org.jspecify.annotations.NullMarked;
