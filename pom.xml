<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.murmur</groupId>
  <artifactId>murmur</artifactId>
  <!-- The version of all artifacts. Change it with bin/version, which also rewrites its copies. -->
  <version>0.8.0-SNAPSHOT</version>
  <name>Murmur</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>

    <!-- All versions are pinned here. src/client/pom.xml repeats some of them, and ClientPomTest checks that they
         match. -->
    <scala.binary>2.13</scala.binary>
    <pekko.version>1.7.0</pekko.version>
    <pekko-http.version>1.4.2</pekko-http.version>
    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- The released API of the client has types of Jackson 2. -->
    <jackson2.version>2.23.1</jackson2.version>
    <config.version>1.4.10</config.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <logback.version>1.6.10</logback.version>
    <micrometer.version>1.18.1</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <luaj.version>3.0.1</luaj.version>
    <jspecify.version>1.0.1</jspecify.version>
    <caffeine.version>3.3.1</caffeine.version>
    <junit.version>5.14.5</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jedis.version>8.0.2</jedis.version>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <maven-enforcer.version>3.8.0</maven-enforcer.version>
    <maven-resources.version>3.5.0</maven-resources.version>
    <maven-compiler.version>3.16.0</maven-compiler.version>
    <maven-surefire.version>3.7.0</maven-surefire.version>
    <maven-jar.version>3.5.1</maven-jar.version>
    <maven-install.version>3.2.0</maven-install.version>
    <maven-clean.version>3.5.0</maven-clean.version>
    <maven-shade.version>3.6.2</maven-shade.version>
    <uplot.version>1.6.30</uplot.version>
    <exec-maven.version>3.8.1</exec-maven.version>
    <git-commit-id.version>10.1.1</git-commit-id.version>
    <license-maven.version>2.11.1</license-maven.version>
    <maven-assembly.version>3.8.0</maven-assembly.version>
    <jacoco.version>0.8.16</jacoco.version>

    <!-- A fixed timestamp for all archive entries, which makes the build reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- bin/murmur sets this to skip the archive and the client, because it needs only the jar. -->
    <archive.skip>false</archive.skip>

    <!-- The default tier of the tests. The profile "full" overrides both; see Full and Tier in the tests. -->
    <excludedGroups>full</excludedGroups>
    <murmur.full>false</murmur.full>

    <!-- Defined as empty, so that @{argLine} also resolves in a build without a coverage agent. -->
    <argLine/>
    <!-- Flags for every JVM that runs Murmur's code: RocksDB loads a native library, and Pekko uses Unsafe. -->
    <jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.flags>
    <!-- Flags that speed up the unit tests. Huge pages reduce page faults on Linux. The simulations need the
         optimizing compiler (C2), but by default it spends more time on most methods than it saves. With these
         flags it waits for twenty times as many calls, inlines less, and does not unroll loops. -->
    <jvm.quick>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages
      -XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000
      -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=800000
      -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500 -XX:FreqInlineSize=100
      -XX:LoopUnrollLimit=0 -XX:LoopOptsCount=5</jvm.quick>
    <!-- The javac internals that the formatter and the syntax tree checks need to access. -->
    <javac.exports>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</javac.exports>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson2.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-bom</artifactId>
        <version>${micrometer.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-stream_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-slf4j_${scala.binary}</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-http_${scala.binary}</artifactId>
      <version>${pekko-http.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
      <version>${config.version}</version>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-io_uring</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-io_uring</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-io_uring</artifactId>
      <classifier>linux-aarch_64</classifier>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>${logback.version}</version>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <!-- Only LuaJ's compiler is used, which needs no module other than java.base. -->
      <groupId>org.luaj</groupId>
      <artifactId>luaj-jse</artifactId>
      <version>${luaj.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>

    <dependency>
      <!-- For the client, which is compiled with the tests. -->
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>${caffeine.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Also for the client. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- ClientJarIT runs the client's tests in a process that has the packaged client on its class path. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-console</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${lettuce.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Used only as a standalone program, by "load-tests/run fuzz". -->
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <version>${jazzer.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java</artifactId>
      <version>${kubernetes-client.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Draws the charts in the dashboard. -->
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
    </dependency>
    <dependency>
      <groupId>com.palantir.javaformat</groupId>
      <artifactId>palantir-java-format</artifactId>
      <version>${palantir-java-format.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_core</artifactId>
      <version>${errorprone.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.uber.nullaway</groupId>
      <artifactId>nullaway</artifactId>
      <version>${nullaway.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>murmur</finalName>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>src/client/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <rules>
            <requireJavaVersion>
              <version>[25,)</version>
              <message>Murmur needs JDK 25 or newer. Set JAVA_HOME, or replace "mvn" with "bin/murmur --maven".</message>
            </requireJavaVersion>
            <requireMavenVersion>
              <version>[3.10,)</version>
              <message>Murmur needs Maven 3.10 or newer: https://maven.apache.org/download.cgi</message>
            </requireMavenVersion>
            <!-- Otherwise a mistyped -Pfull would run the default tier and succeed. -->
            <requireProfileIdsExist/>
          </rules>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>${maven-resources.version}</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${maven-compiler.version}</version>
        <executions>
          <execution>
            <!-- The load harness is compiled with the tests, because integration tests run short versions of it.
                 The client, the test kit and the examples are compiled here too, because tests need them and the
                 server's jar must not contain them. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/test/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/load-tests/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/client/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/testkit/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/examples/java</compileSourceRoot>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <parameters>true</parameters>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-classfile</arg>
            <arg>-Werror</arg>
            <!-- A compiler run is too short to benefit from C2. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseParallelGC</arg>
            <arg>-J-Xms2g</arg>
            <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
            <arg>-J-XX:+UseTransparentHugePages</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${maven-surefire.version}</version>
        <configuration>
          <!-- Tests run in parallel inside one fork (see junit-platform.properties). Metaspace and code cache are
               large, so that loading and compiling classes does not cause full collections. -->
          <forkCount>1</forkCount>
          <argLine>@{argLine} ${jvm.flags} ${javac.exports} -Xms2g -Xmx2g -XX:+UseParallelGC ${jvm.quick}
            -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=512m -XX:SweeperThreshold=50
            -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile=src/test/resources/compiler-directives.json
            -XX:+DisplayVMOutputToStderr</argLine>
          <systemPropertyVariables>
            <murmur.full>${murmur.full}</murmur.full>
            <jvm.quick>${jvm.quick}</jvm.quick>
            <murmur.skipped>target/skipped-unit-tests.txt</murmur.skipped>
          </systemPropertyVariables>
          <!-- TestNameCheck reports any test class that matches none of these patterns. -->
          <includes>
            <include>**/*Test.java</include>
            <include>**/*Properties.java</include>
          </includes>
          <excludes>
            <exclude>**/rules/fixtures/**</exclude>
          </excludes>
          <failIfNoTests>true</failIfNoTests>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${maven-surefire.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- Two classes run at a time. Their nodes keep two cores busy, and beside a third class a starting node gets
               so little CPU time that it misses its time limit. The longest classes start first (@Order), so that none
               is left running alone at the end. -->
          <systemPropertyVariables>
            <murmur.full>${murmur.full}</murmur.full>
            <murmur.skipped>target/skipped-integration-tests.txt</murmur.skipped>
            <junit.jupiter.execution.parallel.config.fixed.parallelism>2</junit.jupiter.execution.parallel.config.fixed.parallelism>
            <junit.jupiter.execution.parallel.config.fixed.max-pool-size>2</junit.jupiter.execution.parallel.config.fixed.max-pool-size>
          </systemPropertyVariables>
          <forkCount>1</forkCount>
          <argLine>@{argLine} ${jvm.flags} -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
          <includes>
            <include>**/*IT.java</include>
          </includes>
          <failIfNoTests>true</failIfNoTests>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
      </plugin>
      <plugin>
        <!-- Generates git.properties, which holds the commit id that the version option prints. -->
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <version>${git-commit-id.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>revision</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <generateGitPropertiesFile>true</generateGitPropertiesFile>
          <failOnNoGitDirectory>false</failOnNoGitDirectory>
          <includeOnlyProperties>
            <includeOnlyProperty>^git.commit.id.abbrev$</includeOnlyProperty>
            <includeOnlyProperty>^git.dirty$</includeOnlyProperty>
          </includeOnlyProperties>
        </configuration>
      </plugin>
      <plugin>
        <!-- Collects the licences of all libraries in the jar, for inclusion in the archive. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>${license-maven.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <phase>package</phase>
          </execution>
        </executions>
        <configuration>
          <skip>${archive.skip}</skip>
          <includedScopes>compile,runtime</includedScopes>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${maven-jar.version}</version>
        <configuration>
          <!-- Otherwise a second build would shade the shaded jar again, and append reference.conf to itself. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>${maven-clean.version}</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>${maven-shade.version}</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Exclude LuaJ's command line tools and its javax.script engine. -->
                  <artifact>org.luaj:luaj-jse</artifact>
                  <excludes>
                    <exclude>lua*.class</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <exclude>org/luaj/vm2/script/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.webjars.npm:uplot</artifact>
                  <includes>
                    <include>**/*.min.*</include>
                    <include>**/LICENSE</include>
                    <include>**/pom.properties</include>
                  </includes>
                </filter>
                <filter>
                  <!-- Keep only the native libraries for Linux and macOS on 64-bit x86 and ARM. -->
                  <artifact>org.rocksdb:rocksdbjni</artifact>
                  <excludes>
                    <exclude>librocksdbjni-linux32*</exclude>
                    <exclude>librocksdbjni-linux-ppc64le*</exclude>
                    <exclude>librocksdbjni-linux-riscv64*</exclude>
                    <exclude>librocksdbjni-linux-s390x*</exclude>
                    <exclude>librocksdbjni-win64*</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>reference.conf</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>version.conf</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.murmur.cli.Main</mainClass>
                  <manifestEntries>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Multi-Release>true</Multi-Release>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- This must come after the shade plugin, which creates the jar. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>${maven-assembly.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>single</goal>
            </goals>
            <phase>package</phase>
          </execution>
        </executions>
        <configuration>
          <skipAssembly>${archive.skip}</skipAssembly>
          <finalName>murmur-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <descriptors>
            <descriptor>src/main/assembly/archive.xml</descriptor>
          </descriptors>
        </configuration>
      </plugin>
      <plugin>
        <!-- mvn -q exec:exec@format: formats every source file. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>${exec-maven.version}</version>
        <executions>
          <execution>
            <id>format</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>none</phase>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>${javac.exports} -cp %classpath
                src/test/java/io/murmur/rules/format/FormatCommand.java</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <!-- Builds the jars in target/client and target/testkit. This runs Maven again, because a project with
                 jar packaging cannot have modules. -->
            <id>client</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <skip>${archive.skip}</skip>
              <executable>${maven.home}/bin/mvn</executable>
              <arguments>
                <argument>--quiet</argument>
                <argument>--batch-mode</argument>
                <argument>--file=src/pom.xml</argument>
                <argument>-Dmaven.repo.local=${settings.localRepository}</argument>
                <argument>package</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Creates the AOT cache, as bin/murmur does after each build. Otherwise a test with a time limit
                 would have to wait for that when it starts a node. -->
            <id>prepare</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>pre-integration-test</phase>
            <configuration>
              <executable>${project.basedir}/bin/murmur</executable>
              <arguments>
                <argument>--version</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>${maven-install.version}</version>
        <executions>
          <execution>
            <id>client</id>
            <goals>
              <goal>install-file</goal>
            </goals>
            <phase>install</phase>
            <configuration>
              <pomFile>src/client/pom.xml</pomFile>
              <file>${project.build.directory}/client/murmur-client.jar</file>
              <sources>${project.build.directory}/client/murmur-client-sources.jar</sources>
              <javadoc>${project.build.directory}/client/murmur-client-javadoc.jar</javadoc>
            </configuration>
          </execution>
          <execution>
            <id>testkit</id>
            <goals>
              <goal>install-file</goal>
            </goals>
            <phase>install</phase>
            <configuration>
              <pomFile>src/testkit/pom.xml</pomFile>
              <file>${project.build.directory}/testkit/murmur-testkit.jar</file>
              <sources>${project.build.directory}/testkit/murmur-testkit-sources.jar</sources>
              <javadoc>${project.build.directory}/testkit/murmur-testkit-javadoc.jar</javadoc>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- "mvn verify -Pfull" adds the tests that are marked with @Full, and runs all seeds. -->
      <id>full</id>
      <properties>
        <excludedGroups/>
        <murmur.full>true</murmur.full>
      </properties>
    </profile>
    <profile>
      <!-- If "-Dtest=NAME" selects a test that needs -Pfull, report it as skipped instead of dropping it silently. -->
      <id>one-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- The same for "mvn verify -Dit.test=NAME", which also leaves out the unit tests. -->
      <id>one-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- "mvn verify -Pcpu-times" runs one test at a time, and appends their times to target/cpu-times.tsv. -->
      <id>cpu-times</id>
      <properties>
        <argLine>-Dmurmur.cpu-times=target/cpu-times.tsv -Djunit.jupiter.execution.parallel.enabled=false</argLine>
      </properties>
    </profile>
    <profile>
      <!-- "mvn verify -Pcoverage" reports the server's coverage in target/site/jacoco. It counts only what runs
           inside the JVMs of the tests, and not the processes that they start. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <includes>
                <include>io/murmur/**</include>
              </includes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
