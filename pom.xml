<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.bolabaden</groupId>
  <artifactId>outrider</artifactId>
  <version>0.8.0</version>
  <name>Outrider</name>
  <description>The sidecar beside HAProxy and Traefik that makes any node answer for any service.</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <!-- The newest release whose artefacts all resolved. 3.40 lacks quarkus-messaging, and 4.0 further extensions. -->
    <quarkus.version>3.37.4</quarkus.version>
    <jackson.version>2.23.1</jackson.version>
    <netty.version>4.1.142.Final</netty.version>
    <quarkus-netty.version>3.40.1.1</quarkus-netty.version>
    <vertx.version>4.5.36</vertx.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <opentelemetry.version>1.69.0</opentelemetry.version>
    <!-- The next release needs a later protobuf-java than Quarkus has. -->
    <opentelemetry-proto.version>1.10.0-alpha</opentelemetry-proto.version>
    <openapi.version>4.3.5</openapi.version>
    <re2j.version>1.9</re2j.version>
    <httpclient.version>5.7</httpclient.version>
    <acme4j.version>5.1.0</acme4j.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <jspecify.version>1.0.1</jspecify.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jmh.version>1.37</jmh.version>
    <!-- Later releases have other terms of use. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <playwright.version>1.66.1</playwright.version>
    <axe.version>4.11.3</axe.version>
    <native-crypto.version>2.5.0</native-crypto.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <surefire.version>3.7.0</surefire.version>
    <enforcer.version>3.8.0</enforcer.version>
    <antrun.version>3.2.0</antrun.version>
    <cyclonedx.version>2.9.3</cyclonedx.version>
    <jdeb.version>1.15</jdeb.version>
    <spotless.version>3.12.0</spotless.version>
    <palantir.version>2.103.0</palantir.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
    <jacoco.version>0.8.16</jacoco.version>

    <!-- Half of a build's time. Who only wants to run it says -Danalysis=-parameters, as ./outrider does. -->
    <analysis>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepExcludedPaths:.*/target/generated-.*</analysis>

    <!-- In how many processes tests run. Most of them wait for real programs, so that several take little more than one. -->
    <outrider.test.processes>4</outrider.test.processes>
    <!-- The JVM's compilers in unit tests. The optimising one pays only for those that compute for seconds. -->
    <outrider.test.compiler>-XX:TieredStopAtLevel=1</outrider.test.compiler>
    <!-- Room for all classes and their code, which spares full collections. Only Linux knows the huge pages. -->
    <outrider.test.jvm>-XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</outrider.test.jvm>
    <!-- Traefik and the other Go programs of the tests trade memory for processor time. An installed node's get no variable of the tests. -->
    <outrider.test.gogc>400</outrider.test.gogc>
    <!-- Black-box tests that run at the same time as others keep their files apart by another name. -->
    <outrider.test.run>failsafe</outrider.test.run>
    <!-- Each machine runs the same classes together. -->
    <failsafe.runOrder>alphabetical</failsafe.runOrder>
    <!-- Tests make certificates with the JDK's keytool without starting it as a program. -->
    <keytool.here>--add-exports java.base/sun.security.tools.keytool=ALL-UNNAMED</keytool.here>
    <!-- What the black-box tests start: the JVM build unless the native profile says otherwise. -->
    <outrider.artefact>jvm</outrider.artefact>
    <!-- Where the package's program is, and where the package goes. ./package names another directory. -->
    <deb.directory>${project.build.directory}</deb.directory>
    <!-- The machine that builds, as Debian calls it. -->
    <deb.architecture>amd64</deb.architecture>
    <native-crypto.platform>linux-x86_64</native-crypto.platform>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Security fixes that this Quarkus lacks: docs/security.md. Remove each entry once Quarkus has caught up. -->
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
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
      <!-- Netty 4.1.136 has added an overload to SslContext. Without this extension's substitution for it, the native build fails. -->
      <dependency>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-netty</artifactId>
        <version>${quarkus-netty.version}</version>
        <exclusions>
          <exclusion>
            <!-- The other extensions bring it, in Quarkus' own version. -->
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-arc</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-netty-deployment</artifactId>
        <version>${quarkus-netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-dependencies</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Vert.x's list would lower this below Quarkus' version. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Before Quarkus' own, which is older. -->
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-health</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.openapi</groupId>
      <artifactId>microprofile-openapi-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-messaging</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <!-- Comes with the registry above; named because /metrics and OTLP read the meters through it. -->
      <groupId>io.prometheus</groupId>
      <artifactId>simpleclient</artifactId>
    </dependency>
    <dependency>
      <!-- The template engine alone: the commands render without starting Quarkus. -->
      <groupId>io.quarkus.qute</groupId>
      <artifactId>qute-core</artifactId>
    </dependency>
    <dependency>
      <!-- HTTP/2 for checks: the frames alone, over connections of our own. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
    </dependency>
    <dependency>
      <!-- The messages of DNS for checks, in the same way. -->
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-dns</artifactId>
    </dependency>
    <dependency>
      <!-- Dynamic updates and their signatures. application.properties takes its resolver out. -->
      <groupId>dnsjava</groupId>
      <artifactId>dnsjava</artifactId>
      <version>${dnsjava.version}</version>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Nothing of it is used; the SDK refers to it, and the native build wants to see all that is referred to. -->
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api-incubator</artifactId>
      <version>${opentelemetry.version}-alpha</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Every session with a Sentinel, a Redis server or the peers' store. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-redis-client</artifactId>
    </dependency>
    <dependency>
      <!-- Notifications by mail: the SMTP session alone. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-mail-client</artifactId>
    </dependency>
    <dependency>
      <!-- HTTP/1.1 on a thread that may block, and the race of a name's addresses. -->
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
      <version>${httpclient.version}</version>
    </dependency>
    <dependency>
      <!-- Ranges of addresses. Quarkus brings it. -->
      <groupId>io.smallrye.common</groupId>
      <artifactId>smallrye-common-net</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <version>${java-diff-utils.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <version>${snakeyaml-engine.version}</version>
    </dependency>
    <dependency>
      <!-- For outrider import: Traefik's files may be TOML. -->
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-toml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
      <version>${re2j.version}</version>
    </dependency>
    <dependency>
      <!-- Orders certificates. -->
      <groupId>org.shredzone.acme4j</groupId>
      <artifactId>acme4j-client</artifactId>
      <version>${acme4j.version}</version>
      <exclusions>
        <exclusion>
          <!-- No code of ours leads to it (SigningRequest, RenewalInfoCertificateId). Where it is on the class path, the native executable
               gets it all the same. Der has the figures. -->
          <groupId>org.bouncycastle</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- For the compiler alone: an overload of acme4j's Order.execute names one of its classes. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <version>${bouncycastle.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- For what the native executable alone does: NativeSystemCalls, YoungGenerationSizer. -->
      <groupId>org.graalvm.sdk</groupId>
      <artifactId>nativeimage</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- BenchmarksTest compiles bench/java. -->
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>${jqwik.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- A server as those have that are checked over gRPC. -->
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-services</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <version>${opentelemetry-proto.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Makes the TLS handshakes of the black-box tests' visitors cheap. -->
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <version>${native-crypto.version}</version>
      <classifier>${native-crypto.platform}</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Drives the machine's own Chromium, for the status page. -->
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <version>${playwright.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Says what of the page somebody cannot use. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <version>${axe.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>${json-schema-validator.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>outrider</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>false</filtering>
        <excludes>
          <exclude>outrider-version.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>outrider-version.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <version>${quarkus.version}</version>
        <extensions>true</extensions>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
              <goal>generate-code</goal>
              <goal>generate-code-tests</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${compiler-plugin.version}</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-exports,-requires-automatic,-classfile</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>${analysis}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${errorprone.version}</version>
            </path>
            <path>
              <groupId>com.uber.nullaway</groupId>
              <artifactId>nullaway</artifactId>
              <version>${nullaway.version}</version>
            </path>
            <path>
              <groupId>info.picocli</groupId>
              <artifactId>picocli-codegen</artifactId>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- Tests are not NullMarked and carry no picocli commands: only the compiler's own lint applies. -->
              <annotationProcessorPaths combine.self="override"/>
              <proc>none</proc>
              <compilerArgs combine.self="override">
                <arg>-Xlint:all,-processing,-serial,-exports,-classfile</arg>
                <arg>-Werror</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- What /openapi answers. Quarkus' extension would read and write it again at every start, a seventh of the time. -->
        <groupId>io.smallrye</groupId>
        <artifactId>smallrye-open-api-maven-plugin</artifactId>
        <version>${openapi.version}</version>
        <configuration>
          <outputDirectory>${project.build.outputDirectory}/openapi</outputDirectory>
          <includeDependenciesScopes>none</includeDependenciesScopes>
          <configProperties>src/main/resources/application.properties</configProperties>
          <infoTitle>Outrider</infoTitle>
          <infoVersion>${project.version}</infoVersion>
        </configuration>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>generate-schema</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- The simulation's strands are carried by its own thread. -->
          <argLine>@{argLine} -Xmx1g ${outrider.test.jvm} ${outrider.test.compiler} --add-opens java.base/java.lang=ALL-UNNAMED --enable-native-access=ALL-UNNAMED ${keytool.here}</argLine>
          <environmentVariables>
            <GOGC>${outrider.test.gogc}</GOGC>
          </environmentVariables>
          <forkCount>${outrider.test.processes}</forkCount>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <!-- They wait for what other processes compute. -->
          <argLine>@{argLine} -Xmx512m ${outrider.test.jvm} -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED ${keytool.here}</argLine>
          <environmentVariables>
            <GOGC>${outrider.test.gogc}</GOGC>
          </environmentVariables>
          <forkCount>${outrider.test.processes}</forkCount>
          <reportsDirectory>${project.build.directory}/${outrider.test.run}-reports</reportsDirectory>
          <summaryFile>${project.build.directory}/${outrider.test.run}-reports/failsafe-summary.xml</summaryFile>
          <tempDir>${outrider.test.run}-forks</tempDir>
          <systemPropertyVariables>
            <outrider.artefact>${outrider.artefact}</outrider.artefact>
            <outrider.build.directory>${project.build.directory}</outrider.build.directory>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- What no scanner of weaknesses finds: a library that is older than another one asked for, and one that nobody chose. -->
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer.version}</version>
        <executions>
          <execution>
            <id>dependencies-are-chosen</id>
            <phase>validate</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Outrider needs a JDK 25, and this is ${java.version}. Set JAVA_HOME to a JDK 25, or run ./verify, which finds or fetches one.</message>
                </requireJavaVersion>
                <banDuplicatePomDependencyVersions/>
                <requireReleaseDeps>
                  <message>a snapshot is another thing tomorrow, expected a release</message>
                </requireReleaseDeps>
                <requireUpperBoundDeps>
                  <excludes>
                    <!-- Quarkus' platform keeps it a patch behind what Mutiny was built with. -->
                    <exclude>org.jctools:jctools-core</exclude>
                  </excludes>
                </requireUpperBoundDeps>
                <bannedDependencies>
                  <excludes>
                    <!-- Each has a successor, and none of them is kept any more. -->
                    <exclude>log4j:log4j</exclude>
                    <exclude>commons-logging:commons-logging</exclude>
                    <exclude>commons-collections:commons-collections</exclude>
                    <exclude>com.thoughtworks.xstream:xstream</exclude>
                    <exclude>junit:junit:*:*:compile</exclude>
                    <exclude>junit:junit:*:*:runtime</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- target/sbom.json: what the program is made of, for scanners and for whoever ships it. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>${cyclonedx.version}</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <projectType>application</projectType>
          <schemaVersion>1.6</schemaVersion>
          <outputFormat>json</outputFormat>
          <outputName>sbom</outputName>
          <includeTestScope>false</includeTestScope>
          <skipAttach>true</skipAttach>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless.version}</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>${palantir.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <importOrder/>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format-is-kept</id>
            <phase>validate</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Unless -Dtest names others, only the unit tests run that are quick and need nothing but a JDK. -->
      <id>quick</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <properties>
        <outrider.test.left-out>slow,untimed,long</outrider.test.left-out>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <excludedGroups>${outrider.test.left-out}</excludedGroups>
              <!-- These tests compute rather than wait, and each process has to warm up. -->
              <forkCount>2</forkCount>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Names what the profile above has left out. A build without tests does not fetch this plugin. -->
      <id>name-what-is-left-out</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>${antrun.version}</version>
            <executions>
              <execution>
                <id>left-out</id>
                <phase>test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <target if="outrider.test.left-out" unless="skipUnitTests">
                    <echo level="info">Left out: the unit tests tagged "slow" (they start HAProxy, Redis and other programs) or "untimed" (simulations).</echo>
                    <echo level="info">"./mvnw test" also runs no black-box test (*IT). ./verify --all installs the programs and runs those that are not tagged "long".</echo>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./verify compiles here for static analysis, while tests use the classes in target/. -->
      <id>analysis-apart</id>
      <build>
        <directory>${project.basedir}/target/analysis</directory>
      </build>
    </profile>
    <profile>
      <id>arm64</id>
      <activation>
        <os><arch>aarch64</arch></os>
      </activation>
      <properties>
        <deb.architecture>arm64</deb.architecture>
        <native-crypto.platform>linux-aarch_64</native-crypto.platform>
      </properties>
    </profile>
    <profile>
      <id>native</id>
      <activation>
        <property>
          <name>native</name>
        </property>
      </activation>
      <properties>
        <quarkus.native.enabled>true</quarkus.native.enabled>
        <quarkus.package.jar.enabled>false</quarkus.package.jar.enabled>
        <outrider.artefact>native</outrider.artefact>
        <!-- target/outrider, the name that users type. -->
        <quarkus.package.jar.add-runner-suffix>false</quarkus.package.jar.add-runner-suffix>
        <!-- Runs on every machine of that kind, not only on those as new as the one that built it. -->
        <quarkus.native.march>compatibility</quarkus.native.march>
        <!-- Without Quarkus' heap dump on SIGUSR1, which would write the keys into a file. SIGQUIT still prints the threads. -->
        <quarkus.native.monitoring>none</quarkus.native.monitoring>
        <!-- docs/development/decisions.md has the reason for -O2. The default policy of the
             collector makes every few collections a full one while the heap grows; this one gives those no more time than the
             young ones. The heap holds the largest registry beside a HAProxy; the young share is that of the start, then YoungGenerationSizer's.
             The clients of Redis, of mail and of OTLP have buffers and a Random in static fields; jose4j asks which algorithms
             there are. The JDK's cache of names reads how long it keeps them when its policy is initialised: Main says so, at run time.
             The old generation is compacted in place, since a copy would double the memory of a large registry. -->
        <quarkus.native.additional-build-args>-O2,-H:+UnlockExperimentalVMOptions,-H:InitialCollectionPolicy=BySpaceAndTime,-H:+CompactingOldGen,-H:-UnlockExperimentalVMOptions,--enable-monitoring=threaddump,-R:MaxHeapSize=350m,-R:MaximumYoungGenerationSizePercent=3,-R:+ExitOnOutOfMemoryError,--initialize-at-run-time=sun.net.InetAddressCachePolicy,--initialize-at-run-time=io.vertx.redis.client,--initialize-at-run-time=io.vertx.ext.mail,--initialize-at-run-time=io.opentelemetry,--initialize-at-run-time=org.jose4j,--initialize-at-run-time=org.apache.hc,--initialize-at-run-time=org.xbill.DNS,--initialize-at-run-time=org.bolabaden.outrider.features.otlp.export</quarkus.native.additional-build-args>
      </properties>
    </profile>
    <profile>
      <!-- target/outrider_VERSION_ARCHITECTURE.deb, of the executable in target/: with -Dnative in the same run, or of one built before. -->
      <id>deb</id>
      <activation>
        <property>
          <name>native</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>${jdeb.version}</version>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>jdeb</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <attach>false</attach>
              <deb>${deb.directory}/outrider_${project.version}_${deb.architecture}.deb</deb>
              <controlDir>${project.basedir}/src/main/deb/control</controlDir>
              <!-- gzip: twice as fast as xz to install, and every dpkg has it. -->
              <compression>gzip</compression>
              <dataSet>
                <data>
                  <!-- Only the JVM package has this: the jars and their Java runtime. -->
                  <src>${deb.directory}/runtime.tar</src>
                  <type>archive</type>
                  <missingSrc>ignore</missingSrc>
                </data>
                <data>
                  <src>${deb.directory}/outrider</src>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/usr/bin</prefix><filemode>755</filemode></mapper>
                </data>
                <data>
                  <src>${project.basedir}/helm-free-deploy/systemd/outrider.service</src>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/lib/systemd/system</prefix><filemode>644</filemode></mapper>
                </data>
                <data>
                  <src>${project.basedir}/src/main/deb/etc</src>
                  <type>directory</type>
                  <mapper><type>perm</type><prefix>/etc/bolabaden</prefix><filemode>644</filemode></mapper>
                  <conffile>true</conffile>
                </data>
                <data>
                  <src>${project.basedir}/src/main/deb/completion/outrider</src>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/usr/share/bash-completion/completions</prefix><filemode>644</filemode></mapper>
                </data>
                <data>
                  <src>${project.basedir}/src/main/deb/completion/_outrider</src>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/usr/share/zsh/vendor-completions</prefix><filemode>644</filemode></mapper>
                </data>
                <data>
                  <type>template</type>
                  <paths>
                    <path>var/lib/outrider</path>
                  </paths>
                  <mapper><type>perm</type><dirmode>750</dirmode></mapper>
                </data>
                <data>
                  <src>${project.basedir}/LICENSE</src>
                  <dst>copyright</dst>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/usr/share/doc/outrider</prefix><filemode>644</filemode></mapper>
                </data>
                <data>
                  <src>${project.build.directory}/sbom.json</src>
                  <type>file</type>
                  <mapper><type>perm</type><prefix>/usr/share/doc/outrider</prefix><filemode>644</filemode></mapper>
                </data>
              </dataSet>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What makes programs of the micro-benchmarks in bench/java. -->
      <id>jmh</id>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-generator-annprocess</artifactId>
          <version>${jmh.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- For .ci/mutation: changes the pure core in small ways and asks whether a test notices (docs/development/testing.md). -->
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <configuration>
              <outputFormats>
                <format>XML</format>
                <format>HTML</format>
              </outputFormats>
              <timestampedReports>false</timestampedReports>
              <!-- A machine that is busy with something else shall not be taken for a mutant that never ends. -->
              <timeoutConstant>15000</timeoutConstant>
              <timeoutFactor>3</timeoutFactor>
              <threads>1</threads>
              <jvmArgs>
                <jvmArg>-Xmx768m</jvmArg>
                <jvmArg>-XX:+UseSerialGC</jvmArg>
                <jvmArg>-XX:TieredStopAtLevel=1</jvmArg>
                <jvmArg>-Djqwik.tries.default=50</jvmArg>
                <jvmArg>--add-exports=java.base/sun.security.tools.keytool=ALL-UNNAMED</jvmArg>
              </jvmArgs>
            </configuration>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What of the program the unit tests run, as a report in target/site/jacoco: -Pcoverage. Judges nothing. -->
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
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For the native run of ./verify: the unit tests passed on the JVM just before. -->
      <id>without-unit-tests</id>
      <activation>
        <property>
          <name>skipUnitTests</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
