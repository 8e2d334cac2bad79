// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Limits the dependencies of this module: mirrorctl and the daemons depend on it. */
@AnalyzeClasses(packages = "io.kmirrord.statetopic", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {

    @ArchTest
    static final ArchRule dependsOnlyOnTheStateMachineAndKafkaClients = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.kmirrord.statetopic..",
                    "io.kmirrord.statemachine..",
                    "io.kmirrord.model..",
                    "org.apache.kafka.clients..",
                    "org.apache.kafka.common..",
                    "com.google.re2j",
                    "com.fasterxml.jackson..",
                    "org.slf4j",
                    "org.jspecify..",
                    "java..",
                    "javax.net..",
                    "javax.security.auth..");

    @ArchTest
    static final ArchRule onlyTheCodecUsesJackson = noClasses()
            .that()
            .resideOutsideOfPackage("io.kmirrord.statetopic.codec")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");
}
