<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-parent</artifactId><version>${revision}</version></parent>
  <artifactId>dsqlsim-simulator</artifactId>
  <name>dsqlsim simulator</name>
  <description>The engine, the architectures, the checkers and the command line.</description>
  <properties>
    <groups>${tests.selected}</groups>
    <!-- The tries of a jqwik property that does not state its own. -->
    <tests.tries>200</tests.tries>
    <!-- Two classes run at once in one JVM, which warms up only once. A class that uses global state needs @Isolated. -->
    <tests.parallel>true</tests.parallel>
  </properties>
  <dependencies>
    <dependency><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-reports</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>com.github.jsqlparser</groupId><artifactId>jsqlparser</artifactId></dependency>
    <!-- Optional: only users of dsqlsim.kit.AnyScenario need it, and bring it themselves. -->
    <dependency>
      <groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><scope>provided</scope><optional>true</optional>
      <exclusions>
        <exclusion><groupId>org.junit.platform</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.opentest4j</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <profiles>
    <!-- The launcher sets maven.test.skip, so its build downloads none of these libraries. -->
    <profile>
      <id>test-libraries</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
        <!-- The laboratory's page in a real browser. -->
        <dependency><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-reports</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- Another reader of Parquet files: 80 MB that only those need who test everything. Without it its tests are skipped. -->
    <profile>
      <id>lab</id>
      <dependencies>
        <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>full</id>
      <activation><property><name>dsqlsim.full</name></property></activation>
      <properties><tests.tries>1500</tests.tries></properties>
    </profile>
  </profiles>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The bundled scenarios, so that `dsqlsim run NAME` finds them in the jar. -->
      <resource><directory>../scenarios</directory><targetPath>dsqlsim/scenarios</targetPath><includes><include>*.yaml</include><include>laboratory/*.yaml</include></includes></resource>
    </resources>
    <plugins>
      <!-- Writes the project's version into ProgramVersion. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>templating-maven-plugin</artifactId>
        <executions><execution><goals><goal>filter-sources</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
            <jqwik.tries.default>${tests.tries}</jqwik.tries.default>
          </systemPropertyVariables>
          <!-- As in the launcher. Without a UTF-8 locale, Java cannot open a file whose name is not ASCII. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/dsqlsim.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/importmap.json</exclude>
                  </excludes>
                </filter>
                <!-- Tables for fonts of PDF files. -->
                <filter>
                  <artifact>org.apache.pdfbox:fontbox</artifact>
                  <excludes><exclude>org/apache/fontbox/cmap/*-*</exclude><exclude>org/apache/fontbox/afm/*.afm</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.mvnpm:echarts</artifact>
                  <includes><include>META-INF/resources/_static/echarts/*/dist/echarts.min.js</include></includes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dsqlsim.cli.Main</mainClass>
                  <manifestEntries><Multi-Release>true</Multi-Release></manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
