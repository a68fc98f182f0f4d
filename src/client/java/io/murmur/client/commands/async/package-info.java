/// The methods of the package `commands`, with futures as results.
///
/// All files of this package except this one are generated. `AsyncSourcesTest` checks that they are up to date, and
/// rewrites them.
@NullMarked
package io.murmur.client.commands.async;

import org.jspecify.annotations.NullMarked;
