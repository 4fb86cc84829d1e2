<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dsqlsim</groupId><artifactId>dsqlsim-parent</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dsqlsim-kit</artifactId>
  <name>dsqlsim kit</name>
  <description>The simulator for JUnit and jqwik tests, without the libraries of HTML reports, importers and the command line. It has no code.</description>
  <dependencies>
    <dependency>
      <groupId>io.dsqlsim</groupId><artifactId>dsqlsim-simulator</artifactId>
      <exclusions>
        <!-- With it on the class path, Spring Data JPA rejects some valid native queries. -->
        <exclusion><groupId>com.github.jsqlparser</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>info.picocli</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>gg.jte</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.pdfbox</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.mvnpm</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <build>
    <!-- Maven warns about an empty jar. -->
    <resources><resource><directory>.</directory><includes><include>pom.xml</include></includes><targetPath>META-INF/dsqlsim-kit</targetPath></resource></resources>
  </build>
</project>
