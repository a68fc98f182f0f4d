package io.murmur.cli.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Replaces this JVM by one with additional options, with `execv`(3). The process keeps its id, its environment and
/// its standard streams, so systemd, a container runtime or a parent process notices nothing.
///
/// A JVM cannot change its maximum heap, but only a JVM can read the configuration from which the heap follows. The
/// start script cannot help, because the container image has no shell.
public final class JvmRestart {

    /// The variables whose options a JVM adds to its command line by itself.
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final int STANDARD_ERROR = 2;
    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;

    private JvmRestart() {}

    /// Returns whether this JVM lacks one of the options.
    public static boolean isNeededFor(List<String> options) {
        return !commandLineOptions(inputArguments(), System.getenv(), options).isEmpty();
    }

    /// Starts the program again with `options` after the current ones, so that they win. Never returns normally.
    ///
    /// @param arguments the arguments of the program
    /// @throws IOException if the new JVM cannot be started
    public static void restart(List<String> options, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(commandLineOptions(inputArguments(), System.getenv(), options));
        String classPath = System.getProperty("java.class.path");
        // This property begins with the jar or the main class.
        String program = System.getProperty("sun.java.command");
        command.addAll(
                program.startsWith(classPath + " ")
                        ? List.of("-jar", classPath)
                        : List.of("-cp", classPath, program.split(" ", -1)[0]));
        command.addAll(arguments);
        closeSocketsOnExec();
        execute(command);
        throw new IOException(command.getFirst() + " cannot be executed");
    }

    private static List<String> inputArguments() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /// Returns the options for the command line of the new JVM, or an empty list if no new JVM is needed.
    ///
    /// @param current all options of this JVM, including those from the environment
    static List<String> commandLineOptions(List<String> current, Map<String, String> environment, List<String> wanted) {
        List<String> options = new ArrayList<>(current);
        // The new JVM reads these variables again, and must not load an agent twice.
        for (String variable : OPTION_VARIABLES) {
            String text = environment.getOrDefault(variable, "").strip();
            // Quotation marks protect spaces, and are not part of the option.
            Arrays.stream(text.split("\\s+(?=(?:[^\"']*[\"'][^\"']*[\"'])*[^\"']*$)"))
                    .map(option -> option.replaceAll("[\"']", ""))
                    .forEach(options::remove);
        }
        if (options.containsAll(wanted)) {
            return List.of();
        }
        // The defaults of the start script would have no effect, but would mislead in a list of processes.
        options.removeIf(option -> option.startsWith("-Xms") || option.startsWith("-Xmx"));
        options.addAll(wanted);
        return List.copyOf(options);
    }

    /// Closes the sockets of a debugger or of JMX at the restart, so that the new JVM can bind their ports.
    private static void closeSocketsOnExec() throws IOException {
        if (!Files.isDirectory(DESCRIPTORS)) {
            return;
        }
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(DESCRIPTORS)) {
            for (Path descriptor : descriptors) {
                int number = Integer.parseInt(descriptor.getFileName().toString());
                // Under systemd, the standard streams are sockets too.
                if (number > STANDARD_ERROR && isSocket(descriptor)) {
                    closeOnExec(number);
                }
            }
        }
    }

    private static boolean isSocket(Path descriptor) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (NoSuchFileException closed) {
            return false;
        }
    }

    private static void closeOnExec(int descriptor) throws IOException {
        try {
            MethodHandle fcntl = function(
                    "fcntl",
                    FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, JAVA_INT),
                    Linker.Option.firstVariadicArg(2));
            fcntl.invokeExact(descriptor, F_SETFD, FD_CLOEXEC);
        } catch (Throwable failure) {
            throw new IOException("fcntl(2) cannot be called: " + failure, failure);
        }
    }

    /// Returns only if the command cannot be executed.
    private static void execute(List<String> command) throws IOException {
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding"));
        try (Arena arena = Arena.ofConfined()) {
            // The array and each string end with zeros, as C requires.
            MemorySegment pointers = arena.allocate(ADDRESS, command.size() + 1L);
            for (int i = 0; i < command.size(); i++) {
                pointers.setAtIndex(
                        ADDRESS, i, arena.allocateFrom(JAVA_BYTE, (command.get(i) + "\0").getBytes(charset)));
            }
            MethodHandle execv = function("execv", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS));
            execv.invokeExact(pointers.getAtIndex(ADDRESS, 0), pointers);
        } catch (Throwable failure) {
            throw new IOException("execv(3) cannot be called: " + failure, failure);
        }
    }

    // bin/murmur and the image permit native access (--enable-native-access).
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
    }
}
