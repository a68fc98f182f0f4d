/// The replies of the server, as values.
@NullMarked
package io.murmur.client.reply;

import org.jspecify.annotations.NullMarked;
