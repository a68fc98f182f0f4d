/// `murmur tune`, which changes settings of running nodes. Start with [TuneCommand].
@NullMarked
package io.murmur.cli.tune;

import org.jspecify.annotations.NullMarked;
