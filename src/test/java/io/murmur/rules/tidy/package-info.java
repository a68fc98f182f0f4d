/// Checks the syntax tree of every source file for tidiness: sizes, nesting, comments, catch clauses and packages.
///
/// [TidyTest] checks the repository. [ChecksTest] shows for each [Check] a text that the check rejects. Rules that
/// need resolved types or calls are in `architecture`.
@NullMarked
package io.murmur.rules.tidy;

import org.jspecify.annotations.NullMarked;
