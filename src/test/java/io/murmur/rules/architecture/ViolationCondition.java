package io.murmur.rules.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns a function that lists the violations of one class into a rule.
final class ViolationCondition extends ArchCondition<JavaClass> {

    private final Function<JavaClass, Stream<String>> faults;

    private ViolationCondition(String description, Function<JavaClass, Stream<String>> faults) {
        super(description);
        this.faults = faults;
    }

    /// Returns a rule that reads "classes should `description`". A module without classes does not break the rule.
    static ArchRule classesShould(String description, Function<JavaClass, Stream<String>> faults) {
        return classes().should(new ViolationCondition(description, faults)).allowEmptyShould(true);
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        faults.apply(type).forEach(fault -> events.add(SimpleConditionEvent.violated(type, fault)));
    }
}
