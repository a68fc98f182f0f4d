package io.murmur.rules.tidy;

import io.murmur.rules.tree.SourceTree;
import java.util.List;

/// One rule about one source file.
@FunctionalInterface
interface Check {

    /// Returns the violations of the rule in `source`, or an empty list if there are none.
    List<Finding> findings(SourceTree source);
}
