package io.murmur.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/// Marks a test class or method that runs only with `-Pfull`.
///
/// First try to make the test cheaper, or to size it with [Tier]. Each feature keeps a test in the default tier.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("full")
@DisabledIfSystemProperty(named = "murmur.full", matches = "false", disabledReason = "needs -Pfull")
public @interface Full {}
