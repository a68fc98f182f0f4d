/// The server's replies as immutable values.
@NullMarked
package io.murmur.client.reply;

import org.jspecify.annotations.NullMarked;
