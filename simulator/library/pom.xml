<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-parent</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dsqlsim-simulator</artifactId>
  <name>dsqlsim simulator</name>
  <description>The whole simulator as a library: the classes of all its modules, and a private copy of Jackson.</description>
  <dependencies>
    <!-- Optional, because its classes are in this jar. -->
    <dependency><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-commands</artifactId><optional>true</optional></dependency>
    <!-- The other libraries of those modules. LibraryDependenciesTest checks the list. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>com.github.jsqlparser</groupId><artifactId>jsqlparser</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>gg.jte</groupId><artifactId>jte</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>fontbox</artifactId></dependency>
    <dependency><groupId>org.mvnpm</groupId><artifactId>echarts</artifactId></dependency>
  </dependencies>
  <build>
    <!-- Maven warns about an empty jar. -->
    <resources><resource><directory>.</directory><includes><include>pom.xml</include></includes><targetPath>META-INF/dsqlsim-simulator</targetPath></resource></resources>
    <plugins>
      <!-- Each build starts a new jar. It would otherwise keep the old classes, or overwrite the installed jar, which is a hard link to it. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-jar</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}</directory><includes><include>*.jar</include></includes></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Jackson 2 and 3 share jackson-annotations, and a project's older version of that jar would break ours. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet><includes><include>io.dsqlsim:*</include><include>*.jackson.core:*</include></includes></artifactSet>
              <relocations>
                <relocation><pattern>com.fasterxml.jackson</pattern><shadedPattern>dsqlsim.shaded.jackson</shadedPattern></relocation>
                <relocation><pattern>tools.jackson</pattern><shadedPattern>dsqlsim.shaded.jackson3</shadedPattern></relocation>
                <relocation><pattern>META-INF/LICENSE</pattern><shadedPattern>META-INF/Jackson-LICENSE</shadedPattern></relocation>
                <relocation><pattern>META-INF/NOTICE</pattern><shadedPattern>META-INF/Jackson-NOTICE</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/services/tools.jackson.*</exclude>
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
                <!-- The licence and the notice in jackson-core cover all three jars. -->
                <filter><artifact>*:jackson-annotations</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
                <filter><artifact>*:jackson-databind</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
