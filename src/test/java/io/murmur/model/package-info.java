/// Checks small models by visiting all their states. This package holds the models of designs that span several
/// packages.
@NullMarked
package io.murmur.model;

import org.jspecify.annotations.NullMarked;
