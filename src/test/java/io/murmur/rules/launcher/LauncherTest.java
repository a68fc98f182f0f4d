package io.murmur.rules.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import io.murmur.testing.Scripts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the script `bin/murmur`, which it copies to a directory with a space in its name. A fake `java` prints its
/// arguments, and a fake `mvn` writes a file when it runs.
final class LauncherTest {

    private static final Instant OLD = Instant.parse("2020-01-01T00:00:00Z");

    @TempDir
    private Path temporary = Path.of("");

    private Path home = Path.of("");
    private Path jdk = Path.of("");
    private final Map<String, String> environment = new TreeMap<>();

    /// The result of running the script.
    private record Run(int exit, String output) {}

    @BeforeEach
    void install() throws IOException {
        home = Files.createDirectories(temporary.resolve("a home"));
        jdk = temporary.resolve("a jdk");
        script(jdk.resolve("bin/java"), """
            [ "$1" = -version ] && { echo 'openjdk version "25.0.3" 2026-04-21' >&2; exit 0; }
            printf '[%s]' "$@"
            """);
        script(temporary.resolve("tools/mvn"), """
            echo "built in $PWD with $*"
            mkdir -p target && echo jar >target/murmur.jar
            """);
        Scripts.write(home.resolve("bin/murmur"), Files.readString(Path.of("bin/murmur")));
        environment.put("MURMUR_JAVA_HOME", jdk.toString());
        environment.put("PATH", temporary.resolve("tools") + ":/usr/bin:/bin");
        environment.put("MURMUR_HEAP_MAX", "768m");
    }

    @Test
    void passesArgumentsAndJvmFlags() throws Exception {
        file(home.resolve("target/murmur.jar"), Instant.now());
        Run run = run(home.resolve("bin/murmur"), "set", "a key", "");
        assertEquals(
                "[--enable-native-access=ALL-UNNAMED][--sun-misc-unsafe-memory-access=allow]"
                        + "[-XX:+ExitOnOutOfMemoryError][-XX:OnOutOfMemoryError=kill -9 %p]"
                        + "[-XX:InlineSmallCode=1000][-XX:MaxInlineLevel=9][-XX:FreqInlineSize=80]"
                        + "[-XX:SweeperThreshold=50]"
                        + "[-Xms192m][-Xmx768m][-XX:+UseSerialGC]"
                        + "[-XX:+UseCompactObjectHeaders]"
                        + "[-jar][" + home.toRealPath().resolve("target/murmur.jar") + "][set][a key][]",
                // The script adds this flag only where the kernel grants large pages on request.
                run.output.replace("[-XX:+UseTransparentHugePages]", ""));
        assertEquals(0, run.exit);
    }

    @Test
    void usesOnlyC1ForShortCommands() throws Exception {
        file(home.resolve("target/murmur.jar"), Instant.now());
        assertFalse(run(home.resolve("bin/murmur"), "node").output.contains("TieredStopAtLevel"));
        assertFalse(run(home.resolve("bin/murmur"), "backup").output.contains("TieredStopAtLevel"));
        String flags = "[-XX:TieredStopAtLevel=1][-Dmurmur.short-command=true]";
        assertTrue(run(home.resolve("bin/murmur"), "dev").output.contains(flags));
        assertTrue(run(home.resolve("bin/murmur"), "status").output.contains(flags));
    }

    @Test
    void takesHeapAndOptionsFromTheEnvironment() throws Exception {
        file(home.resolve("target/murmur.jar"), Instant.now());
        environment.put("MURMUR_HEAP", "2g");
        environment.remove("MURMUR_HEAP_MAX");
        environment.put("MURMUR_JVM_OPTS", "-XX:+UseZGC -Dx=y");
        String output = run(home.resolve("bin/murmur")).output;
        assertTrue(output.contains("[-Xms2g][-Xmx2g][-XX:+UseZGC][-Dx=y][-jar]"), output);
    }

    @Test
    void letsHeapGrowIfMachineHasMemory() throws Exception {
        file(home.resolve("target/murmur.jar"), Instant.now());
        environment.remove("MURMUR_HEAP_MAX");
        assertTrue(run(home.resolve("bin/murmur")).output.matches(".*\\[-Xms192m]\\[-Xmx(192|768)m].*"));
        script(temporary.resolve("tools/sed"), "echo 1000000000");
        assertTrue(run(home.resolve("bin/murmur")).output.contains("[-Xms192m][-Xmx192m]"));
    }

    /// The copy of the script reads the kernel's files below a temporary root.
    @ParameterizedTest
    @CsvSource({
        "0::/slice/service, slice/memory.max",
        "0::/, memory.max",
        "4:memory:/slice/service, memory/slice/memory.limit_in_bytes"
    })
    void obeysTheMemoryLimitOfAParentCgroup(String membership, String limit) throws Exception {
        Path launcher = home.resolve("bin/murmur");
        Scripts.write(launcher, Files.readString(launcher).replaceAll(" /(proc|sys/fs)/", " \"\\$ROOT\"/$1/"));
        file(home.resolve("target/murmur.jar"), Instant.now());
        environment.remove("MURMUR_HEAP_MAX");
        environment.put("ROOT", temporary.toString());
        Files.writeString(
                Files.createDirectories(temporary.resolve("proc/self")).resolve("cgroup"), membership + "\n");
        Files.writeString(temporary.resolve("proc/meminfo"), "MemTotal: 8000000 kB\n");
        Path limitFile = temporary.resolve("sys/fs/cgroup").resolve(limit);
        Files.createDirectories(limitFile.getParent());
        Files.writeString(limitFile, "max\n");
        assertTrue(run(launcher).output.contains("[-Xmx768m]"));
        Files.writeString(limitFile, "536870912\n");
        assertTrue(run(launcher).output.contains("[-Xmx192m]"));
    }

    @Test
    void limitsMallocArenasUnlessConfigured() throws Exception {
        script(jdk.resolve("bin/java"), """
            [ "$1" = -version ] && { echo 'openjdk version "25.0.3" 2026-04-21' >&2; exit 0; }
            printf '%s %s' "$MALLOC_ARENA_MAX" "$MALLOC_MMAP_THRESHOLD_"
            """);
        file(home.resolve("target/murmur.jar"), Instant.now());
        assertEquals("2 1048576", run(home.resolve("bin/murmur")).output);
        environment.put("MALLOC_ARENA_MAX", "8");
        assertEquals("8 1048576", run(home.resolve("bin/murmur")).output);
    }

    /// Services and containers have no locale, but directory names may contain non-ASCII letters.
    @Test
    @EnabledOnOs(OS.LINUX)
    void setsUtf8Locale() throws Exception {
        script(jdk.resolve("bin/java"), """
            [ "$1" = -version ] && { echo 'openjdk version "25.0.3" 2026-04-21' >&2; exit 0; }
            printf '%s' "$(locale charmap)"
            """);
        file(home.resolve("target/murmur.jar"), Instant.now());
        assertEquals("UTF-8", run(home.resolve("bin/murmur")).output);
        environment.put("LC_ALL", "POSIX");
        assertEquals("UTF-8", run(home.resolve("bin/murmur")).output);
    }

    @Test
    void findsItsDirectoryThroughSymbolicLinks() throws Exception {
        file(home.resolve("target/murmur.jar"), Instant.now());
        Path first = Files.createSymbolicLink(temporary.resolve("first"), Path.of("a home/bin/murmur"));
        Path second = Files.createSymbolicLink(temporary.resolve("tools/second"), first);
        assertTrue(run(second, "status").output.endsWith("[status]"));
    }

    @Test
    void buildsMissingJar() throws Exception {
        file(home.resolve("pom.xml"), OLD);
        Run run = run(home.resolve("bin/murmur"));
        assertTrue(run.output.contains("Building Murmur"), run.output);
        assertTrue(
                run.output.contains("built in " + home.toRealPath()
                        + " with -q -B -Dmaven.test.skip=true -Darchive.skip=true package"),
                run.output);
    }

    @Test
    void buildsWithTheJdkThatItFound() throws Exception {
        Path real = temporary.resolve("behind a wrapper");
        script(jdk.resolve("bin/java"), "echo '    java.home = " + real + "'; echo 'openjdk version \"25\"'\n");
        script(real.resolve("bin/javac"), "");
        script(temporary.resolve("tools/mvn"), "echo \"[$JAVA_HOME][$1]\"; exit 7\n");
        environment.put("JAVA_HOME", "another");
        file(home.resolve("pom.xml"), OLD);
        String output = run(home.resolve("bin/murmur")).output;
        assertTrue(output.contains("[" + real + "][-q]"), output);
        assertEquals(new Run(7, "[" + real + "][a goal]\n"), run(home.resolve("bin/murmur"), "--maven", "a goal"));

        Files.delete(real.resolve("bin/javac"));
        assertEquals("[another][]\n", run(home.resolve("bin/murmur"), "--maven").output, "a runtime cannot build");
    }

    /// The copy of the script searches below a temporary root, so that the JDKs of this machine do not count.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "usr/lib/jvm/temurin-25",
                "a user/.sdkman/candidates/java/25.0.1-tem",
                "opt/homebrew/opt/openjdk",
                "usr/local/opt/openjdk@25",
                "home/linuxbrew/.linuxbrew/opt/openjdk@25",
                "Library/Java/JavaVirtualMachines/temurin-25.jdk/Contents/Home",
                "a user/Library/Java/JavaVirtualMachines/openjdk-25/Contents/Home",
                "a user/.jdks/openjdk-25"
            })
    @Full
    void findsJdkWhereInstallersPutIt(String directory) throws Exception {
        Path launcher = home.resolve("bin/murmur");
        Scripts.write(
                launcher, Files.readString(launcher).replaceAll("(?<=[ -])/(usr|opt|home|Library)/", "\\${ROOT}$0"));
        environment.remove("MURMUR_JAVA_HOME");
        environment.put("ROOT", temporary.toString());
        environment.put("HOME", temporary.resolve("a user").toString());
        script(temporary.resolve("tools/java"), "echo 'openjdk version \"17.0.15\"' >&2\n");
        assertTrue(run(launcher, "--print-java").output.contains("found none"));

        Path java = temporary.resolve(directory).resolve("bin/java");
        script(java, "echo 'openjdk version \"25\"' >&2\n");
        assertEquals(new Run(0, java + "\n"), run(launcher, "--print-java"));
    }

    @Test
    void rebuildsJarOlderThanSources() throws Exception {
        file(home.resolve("pom.xml"), OLD);
        file(home.resolve("target/murmur.jar"), OLD.plusSeconds(60));
        assertFalse(run(home.resolve("bin/murmur")).output.contains("built"));
        file(home.resolve("src/main/java/New.java"), Instant.now());
        assertTrue(run(home.resolve("bin/murmur")).output.contains("built"));
        assertFalse(run(home.resolve("bin/murmur")).output.contains("built"));
    }

    @Test
    void createsAotCacheOnceAfterEachBuild() throws Exception {
        script(jdk.resolve("bin/java"), """
            [ "$1" = -version ] && { echo 'openjdk version "25.0.3" 2026-04-21' >&2; exit 0; }
            for argument; do case $argument in -XX:AOTCacheOutput=*) echo learned >"${argument#*=}" ;; esac; done
            printf '[%s]' "$@"
            """);
        file(home.resolve("pom.xml"), OLD);
        file(home.resolve("target/murmur.jar"), OLD.plusSeconds(60));
        String cache = home.toRealPath().resolve("target/murmur.aot").toString();
        Run first = run(home.resolve("bin/murmur"), "status");
        assertTrue(first.output.contains("Preparing quick starts"), first.output);
        assertTrue(first.output.contains("[-XX:AOTCache=" + cache + "][-Xlog:aot=off][-jar]"), first.output);
        assertTrue(first.output.contains("[-XX:-AOTAdapterCaching][-XX:-AOTStubCaching]"), first.output);
        assertFalse(run(home.resolve("bin/murmur")).output.contains("Preparing"));

        Files.writeString(Path.of(cache), "cut");
        assertFalse(run(home.resolve("bin/murmur")).output.contains("-XX:AOTCache="), "the cache is incomplete");
        Files.writeString(Path.of(cache), "learned\n");
        assertTrue(run(home.resolve("bin/murmur")).output.contains("-XX:AOTCache="));
        Files.setLastModifiedTime(
                Files.writeString(home.resolve("target/murmur.jar"), "CONTENT"), FileTime.from(OLD.plusSeconds(60)));
        assertFalse(run(home.resolve("bin/murmur")).output.contains("-XX:AOTCache="), "the jar is another one");

        Files.setLastModifiedTime(home.resolve("target/murmur.aot"), FileTime.from(OLD));
        assertTrue(run(home.resolve("bin/murmur")).output.contains("Preparing"));
    }

    /// Running nodes have the old cache mapped, and crash when that file becomes shorter.
    @Test
    void doesNotOverwriteAotCacheOfRunningNodes() throws Exception {
        file(home.resolve("lib/murmur.jar"), OLD);
        Path cache = home.resolve("lib/murmur.aot");
        file(cache, OLD);
        Path mapped = Files.createLink(temporary.resolve("mapped"), cache);
        Run run = run(home.resolve("bin/murmur"), "--prepare");
        assertEquals(0, run.exit, run.output);
        assertEquals("", Files.readString(cache));
        assertEquals("content", Files.readString(mapped));
    }

    @Test
    void runsWithoutAotCacheIfItCannotBeCreated() throws Exception {
        file(home.resolve("pom.xml"), OLD);
        file(home.resolve("target/murmur.jar"), OLD.plusSeconds(60));
        Run first = run(home.resolve("bin/murmur"), "status");
        assertTrue(first.output.contains("Startup will be slower"), first.output);
        assertTrue(first.output.endsWith("[status]"), first.output);
        assertFalse(first.output.contains("-XX:AOTCache="), first.output);
        assertFalse(run(home.resolve("bin/murmur")).output.contains("Preparing"), "it does not try each time");
    }

    /// The fake `timeout` command expires sooner than the script requests.
    @Test
    void runsWithoutAotCacheIfItsCreationHangs() throws Exception {
        script(temporary.resolve("tools/timeout"), "shift 3; exec /usr/bin/timeout 0.3 \"$@\"\n");
        script(jdk.resolve("bin/java"), """
            [ "$1" = -version ] && { echo 'openjdk version "25.0.3" 2026-04-21' >&2; exit 0; }
            case $* in *rehearse) exec sleep 60 ;; esac
            printf '[%s]' "$@"
            """);
        file(home.resolve("pom.xml"), OLD);
        file(home.resolve("target/murmur.jar"), OLD.plusSeconds(60));
        Run first = run(home.resolve("bin/murmur"), "status");
        assertTrue(first.output.contains("Startup will be slower"), first.output);
        assertTrue(first.output.endsWith("[status]"), first.output);
    }

    @Test
    void neverBuildsInstalledMurmur() throws Exception {
        Run run = run(home.resolve("bin/murmur"));
        assertEquals(1, run.exit);
        assertTrue(run.output.contains("cannot find murmur.jar"), run.output);
        file(home.resolve("lib/murmur.jar"), OLD);
        assertTrue(run(home.resolve("bin/murmur")).output.contains("lib/murmur.jar"));
    }

    @Test
    void stopsWhenTheBuildFails() throws Exception {
        file(home.resolve("pom.xml"), OLD);
        script(temporary.resolve("tools/mvn"), "echo 'wrong line' >&2; exit 1\n");
        Run run = run(home.resolve("bin/murmur"));
        assertEquals(1, run.exit);
        assertTrue(run.output.contains("wrong line") && run.output.contains("the build failed"), run.output);
    }

    @Test
    void refusesOldJdk() throws Exception {
        script(jdk.resolve("bin/java"), "echo 'openjdk version \"17.0.15\" 2025-04-15' >&2\n");
        Run run = run(home.resolve("bin/murmur"));
        assertEquals(1, run.exit);
        assertTrue(run.output.contains("is not a JDK 25 or newer"), run.output);
    }

    private Run run(Path script, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(temporary.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), output);
    }

    private static void script(Path path, String body) throws IOException {
        Scripts.write(path, "#!/bin/sh\n" + body);
    }

    private static void file(Path path, Instant modified) throws IOException {
        Files.createDirectories(path.getParent());
        Files.writeString(path, "content");
        Files.setLastModifiedTime(path, FileTime.from(modified));
    }
}
