/// The rules of this repository that the build checks: format, tidiness and architecture.
///
/// Each rule has a fixture that breaks it, and a test shows that the rule rejects the fixture. If a rule fails, fix
/// the code, not the rule. Other tests must not use this package or its subpackages.
@NullMarked
package io.murmur.rules;

import org.jspecify.annotations.NullMarked;
