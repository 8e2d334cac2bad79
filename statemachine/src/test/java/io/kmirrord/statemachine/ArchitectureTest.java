// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks that the state machine stays pure: no clock, thread, I/O or logging, and Jackson in only one package. */
@AnalyzeClasses(
        packages = {"io.kmirrord.statemachine", "io.kmirrord.model"},
        importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {

    @ArchTest
    static final ArchRule everythingButTheCodecDependsOnlyOnValueTypes = classes()
            .that()
            .resideOutsideOfPackage("..codec..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.kmirrord.statemachine",
                    "io.kmirrord.model.assessment",
                    "io.kmirrord.model.brokers",
                    "io.kmirrord.statemachine.decision",
                    "io.kmirrord.model.diff",
                    "io.kmirrord.model.permission",
                    "io.kmirrord.model.verify",
                    "io.kmirrord.model.settings",
                    "io.kmirrord.model.stage",
                    "io.kmirrord.model.survey",
                    "java.util.regex",
                    "io.kmirrord.model.view",
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.runtime",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "java.nio",
                    "java.nio.charset",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule theStateMachineDoesNotDependOnTheSharedModel = classes()
            .that()
            .resideInAnyPackage("io.kmirrord.statemachine", "io.kmirrord.statemachine.decision")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.kmirrord.statemachine", "io.kmirrord.statemachine.decision", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule noClassUsesAClockOrAThread = com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses()
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, java.util.Random.class);
}
