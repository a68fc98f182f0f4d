/// Enforces the layout of every source file with palantir-java-format, run by the same JDK that runs the tests.
///
/// [FormatCommand] formats all sources, and [FormatTest] fails if a source is not formatted. Spotless is not used,
/// because it parses with Maven's JVM, which may be too old for our language level.
@NullMarked
package io.murmur.rules.format;

import org.jspecify.annotations.NullMarked;
