/// Checks the dependencies between modules, and forbids certain types and calls. The rules check bytecode, where
/// types and calls are resolved.
///
/// Start with [Rule], which lists all rules and the fixtures that break them. [Modules] is the table of modules and
/// their allowed dependencies. A package without a row in that table is rejected, so the rules cover every module.
@NullMarked
package io.murmur.rules.architecture;

import org.jspecify.annotations.NullMarked;
