<?xml version="1.0" encoding="UTF-8"?>
<!-- Lets the example's build copy plugins and libraries from the ordinary local repository before it downloads them. -->
<settings>
  <profiles>
    <profile>
      <id>local-copy</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <repositories>
        <repository><id>local-copy</id><url>@localRepositoryUrl@</url><releases><checksumPolicy>ignore</checksumPolicy></releases></repository>
      </repositories>
      <pluginRepositories>
        <pluginRepository><id>local-copy</id><url>@localRepositoryUrl@</url><releases><checksumPolicy>ignore</checksumPolicy></releases></pluginRepository>
      </pluginRepositories>
    </profile>
  </profiles>
</settings>
