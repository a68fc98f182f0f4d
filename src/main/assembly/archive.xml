<?xml version="1.0" encoding="UTF-8"?>
<!-- The contents of target/murmur-VERSION.tar.gz. Its directories match the repository, so that links between
     documents work. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>murmur-${project.version}</baseDirectory>
  <files>
    <file>
      <source>bin/murmur</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/murmur.jar</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/THIRD-PARTY.txt</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>load-tests/README.md</source>
      <outputDirectory>load-tests</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/main/resources/reference.conf</source>
      <outputDirectory>src/main/resources</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}</directory>
      <includes>
        <include>config/**</include>
        <include>k8s/**</include>
        <include>src/docs/**</include>
        <include>src/examples/java/**</include>
        <include>.github/**</include>
        <include>src/*/java/**/*.md</include>
      </includes>
      <outputDirectory>.</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
