plugins {
    kotlin("jvm") version "2.4.21" // for tests in Java only: java
}

repositories {
    mavenLocal { content { includeGroup("io.tidemark") } }
    mavenCentral()
}

dependencies {
    testImplementation(platform("io.tidemark:tidemark-bom:0.1.0-SNAPSHOT"))
    testImplementation("io.tidemark:tidemark-fixture-junit5")
    testImplementation("io.tidemark:tidemark-chaos")
    testImplementation("org.apache.kafka:kafka-clients:4.4.0")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.4")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.test {
    useJUnitPlatform()
    testLogging {
        events("passed", "skipped", "failed")
        setExceptionFormat("full") // else Gradle prints no message of a failed assertion
    }
}
