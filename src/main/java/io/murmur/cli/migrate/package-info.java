/// `murmur import`: imports the keys of an RDB file or a running Redis. The logic is in `io.murmur.backup.migrate`.
///
/// The package is not named after the command, because `import` is a Java keyword.
@NullMarked
package io.murmur.cli.migrate;

import org.jspecify.annotations.NullMarked;
