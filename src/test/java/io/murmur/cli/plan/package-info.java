/// Tests of `murmur plan`.
@NullMarked
package io.murmur.cli.plan;

import org.jspecify.annotations.NullMarked;
