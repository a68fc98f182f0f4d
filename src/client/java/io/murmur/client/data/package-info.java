/// The options and results of the methods for data types. All of them are immutable.
@NullMarked
package io.murmur.client.data;

import org.jspecify.annotations.NullMarked;
