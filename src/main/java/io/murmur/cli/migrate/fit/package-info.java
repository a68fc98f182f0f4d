/// Decides which keys of Redis fit into the target cluster ([io.murmur.cli.migrate.fit.Fit]), and counts them for the
/// report before an import ([io.murmur.cli.migrate.fit.Survey]). It writes nothing.
@NullMarked
package io.murmur.cli.migrate.fit;

import org.jspecify.annotations.NullMarked;
