package io.murmur.load.operator;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/// A Java agent that disables safeguards in a node, to show that the drill detects their absence.
///
/// It exists only in the test sources. The packaged program cannot disable a safeguard.
public final class SafeguardAgent {

    private SafeguardAgent() {}

    /// Runs in the node before its main method.
    ///
    /// @param names constants of [Safeguard], separated by commas
    public static void premain(String names) throws ReflectiveOperationException {
        Safeguard[] off =
                Arrays.stream(names.split(",", -1)).map(Safeguard::valueOf).toArray(Safeguard[]::new);
        disable(Safeguards.ALL, off);
        System.err.println("This node runs with " + Safeguards.ALL);
    }

    /// Changes an instance that is immutable for the program.
    static void disable(Safeguards safeguards, Safeguard... off) throws ReflectiveOperationException {
        Field flags = Safeguards.class.getDeclaredField("isEnabled");
        flags.setAccessible(true);
        flags.set(safeguards, flags.get(Safeguards.without(off)));
    }

    /// Packs this class into a jar in `folder`.
    ///
    /// @return the JVM option that loads the agent
    static String option(Path folder, List<Safeguard> off) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", SafeguardAgent.class.getName());
        String entry = SafeguardAgent.class.getName().replace('.', '/') + ".class";
        Path jar = folder.resolve("safeguard-agent.jar").toAbsolutePath();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream code = Objects.requireNonNull(SafeguardAgent.class.getResourceAsStream("/" + entry))) {
            out.putNextEntry(new JarEntry(entry));
            code.transferTo(out);
        }
        return "-javaagent:" + jar + "=" + off.stream().map(Safeguard::name).collect(Collectors.joining(","));
    }
}
