// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** The allowed dependencies between packages. */
@AnalyzeClasses(packages = "io.kmirrord", importOptions = ArchitectureTest.WithoutShaded.class)
final class ArchitectureTest {

    /** The agent jar contains Byte Buddy under this project's package name, and the rules do not apply to it. */
    static final class WithoutShaded implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/shaded/");
        }
    }

    /** The classes of a feature that read the command line. */
    private static final String COMMAND = ".*(Command|Verb|Arguments)(\\$.*)?";

    private static final String[] BROKER_INTERNALS = {
        "kafka..",
        "org.apache.kafka.controller..",
        "org.apache.kafka.coordinator..",
        "org.apache.kafka.image..",
        "org.apache.kafka.metadata..",
        "org.apache.kafka.raft..",
        "org.apache.kafka.server..",
        "org.apache.kafka.storage..",
        "org.apache.kafka.timeline..",
    };

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.kmirrord.(**)").should().beFreeOfCycles().as("no package cycles");

    @ArchTest
    static final ArchRule onlyOnePackageTouchesBrokerInternals = noClasses()
            .that()
            .resideOutsideOfPackage("io.kmirrord.bridge.kafka..")
            .should()
            // Policies are a public API of kafka-clients.
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(BROKER_INTERNALS)
                    .and(JavaClass.Predicates.resideOutsideOfPackage("org.apache.kafka.server.policy")));

    @ArchTest
    static final ArchRule wireAndClientNeedTheJdkOnly = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.kmirrord.bridge.wire..",
                    "io.kmirrord.bridge.client..",
                    "io.kmirrord.bridge.files..",
                    "io.kmirrord.bridge.rpo..",
                    "io.kmirrord.bridge.timers..",
                    "io.kmirrord.bridge.truncation..",
                    "io.kmirrord.bridge.hold..")
            .and()
            .haveSimpleNameNotEndingWith("Test")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "io.netty..", "org.slf4j..", "net.bytebuddy..", "com..");

    @ArchTest
    static final ArchRule nettyNeverReachesABroker = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.bridge..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule serverTouchesNoBrokerClass = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.bridge.server..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("kafka..", "org.apache.kafka..", "io.kmirrord.bridge.kafka..");

    @ArchTest
    static final ArchRule protocolKnowsNothingOfMirroring = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.protocol..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kmirrord.bridge..", "io.kmirrord.daemon..", "io.kmirrord.cli..");

    @ArchTest
    static final ArchRule cliNeverImportsTheDaemon = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.kmirrord.daemon..", "io.kmirrord.protocol..", "io.kmirrord.testkit..", "io.kmirrord.lab..")
            .because("the package of operators has no launcher of brokers");

    @ArchTest
    static final ArchRule cliDoesNotUseTheBridgeSocket = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.cli..")
            .should()
            .dependOnClassesThat(
                    JavaClass.Predicates.resideInAnyPackage("io.kmirrord.bridge.wire..", "io.kmirrord.bridge.client..")
                            .and(DescribedPredicate.not(JavaClass.Predicates.simpleNameEndingWith("Query"))))
            .because(
                    "only the daemon on a broker's host uses the bridge socket; a query is a request of Kafka's protocol");

    @ArchTest
    static final ArchRule theBaseOfMirrorctlKnowsNoFeature = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.cli.base..")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("io.kmirrord.cli..")
                    .and(JavaClass.Predicates.resideOutsideOfPackage("io.kmirrord.cli.base..")));

    @ArchTest
    static final ArchRule operationsDoNotKnowTheCommandLine = noClasses()
            .that()
            .resideInAPackage("io.kmirrord.cli.*..")
            .and()
            .resideOutsideOfPackages("io.kmirrord.cli.base.command", "io.kmirrord.cli.base.io")
            .and()
            .haveNameNotMatching(COMMAND)
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage("picocli..", "io.kmirrord.cli.base.command")
                    .or(JavaClass.Predicates.simpleName("Console")))
            .because("commands parse and print; operations take values and return reports");

    @ArchTest
    static final ArchRule noCodeSleeps = noClasses()
            .should()
            .callMethod(Thread.class, "sleep", long.class)
            .orShould()
            .callMethod(TimeUnit.class, "sleep", long.class)
            .because("a condition with a deadline says what is waited for");

    @ArchTest
    static final ArchRule adminClientsCloseWithATimeout = noClasses()
            .that()
            .resideInAnyPackage("io.kmirrord.statetopic..", "io.kmirrord.daemon..", "io.kmirrord.cli..")
            .should()
            .callMethod(Admin.class, "close")
            .because("it can block for minutes (hazards.md#closing-an-admin-client)");

    @Test
    void classesThatCreateKafkaClientsLimitTheirResponses() {
        JavaClasses product = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> !location.contains("-tests.jar"))
                .importPackages("io.kmirrord.statetopic", "io.kmirrord.daemon", "io.kmirrord.cli");
        String creation =
                "org.apache.kafka.clients.*(Admin(Client)?.create|Kafka(Producer|Consumer).<init>|createNetworkClient)";
        assertThat(product.stream().filter(type -> uses(type, creation)))
                .isNotEmpty()
                .allMatch(type -> uses(type, ".*AnswerLimit.of"), "applies AnswerLimit, as RoutedClients does");
    }

    private static boolean uses(JavaClass type, String member) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .anyMatch(access -> (access.getTargetOwner().getName() + "." + access.getName()).matches(member));
    }

    @Test
    void theRulesSeeTheModules() {
        JavaClasses classes = new ClassFileImporter().importPackages("io.kmirrord");
        assertThat(classes.stream().map(c -> c.getPackageName()))
                .contains(
                        "io.kmirrord.bridge.wire",
                        "io.kmirrord.bridge.client",
                        "io.kmirrord.bridge.server",
                        "io.kmirrord.protocol",
                        "io.kmirrord.testkit");
    }
}
