/// Checks the shape of the client's API: its generated sources, and its compatibility with the released client.
@NullMarked
package io.murmur.client.internal.api;

import org.jspecify.annotations.NullMarked;
