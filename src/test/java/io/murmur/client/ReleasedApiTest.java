package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that programs which were compiled against a released client or test kit still link.
///
/// The golden file has a line for each public type of the releases, and for each of their public members with its JVM
/// descriptor. Add the lines of a later release to it, and never change or remove one.
final class ReleasedApiTest {

    private final Set<String> released =
            Files.readAllLines(Path.of("src/test/resources/golden/client/released-api.txt")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.toCollection(TreeSet::new));
    private final Set<String> current = new TreeSet<>();

    ReleasedApiTest() throws IOException, ClassNotFoundException {
        for (String name :
                released.stream().map(line -> line.split(" ", 2)[0]).distinct().toList()) {
            linesOf(Class.forName(name)).forEach(current::add);
        }
    }

    /// A member may move to a supertype, where the JVM also finds it.
    @Test
    void everyReleasedTypeAndMemberStillExists() {
        assertTrue(released.size() > 150);
        assertEquals(
                List.of(),
                released.stream().filter(line -> !current.contains(line)).toList());
    }

    /// The lambdas and classes of applications implement the released interfaces, and would lack such a method.
    @Test
    void noReleasedTypeHasANewAbstractMethod() {
        assertEquals(
                List.of(),
                current.stream()
                        .filter(line -> line.contains(" abstract ") && !released.contains(line))
                        .toList());
    }

    /// Describes a type and its members, including those that it inherits from other types of the client.
    static Stream<String> linesOf(Class<?> type) {
        Stream<String> kind = Stream.of((Modifier.isPublic(type.getModifiers()) ? "public " : "")
                + (type.isInterface() ? "interface" : "class"));
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .map(supertype -> "is " + supertype.getName());
        Stream<String> fields = Stream.of(type.getFields())
                .map(field -> nameOf(field) + " " + field.getType().descriptorString());
        Stream<String> methods = Stream.<Executable>concat(
                        Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                .filter(method -> method.getDeclaringClass().getName().startsWith("io.murmur."))
                .map(method -> nameOf(method) + " " + descriptorOf(method));
        return Stream.of(kind, supertypes, fields, methods)
                .flatMap(lines -> lines)
                .map(line -> type.getName() + " " + line);
    }

    private static String nameOf(Member member) {
        return Modifier.toString(member.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC | Modifier.ABSTRACT)) + " "
                + member.getName();
    }

    private static String descriptorOf(Executable executable) {
        Class<?> result = executable instanceof Method method ? method.getReturnType() : void.class;
        return MethodType.methodType(result, executable.getParameterTypes()).descriptorString();
    }
}
