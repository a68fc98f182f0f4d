/// Runs the linter: Error Prone with its built-in checks, NullAway, and our own checks that need resolved types.
///
/// Start with [LinterTest]. Rules that need only the syntax are in `tidy`.
@NullMarked
package io.murmur.rules.lint;

import org.jspecify.annotations.NullMarked;
