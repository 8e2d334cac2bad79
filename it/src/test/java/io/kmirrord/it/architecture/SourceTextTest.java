// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.permission.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Rules for the text of source files: their size, and the comments of types and packages. */
final class SourceTextTest {
    private static final int MAX_LINES = 500;
    private static final int USUAL_LINES = 150;

    private static final Pattern QUESTION = Pattern.compile("\\s*(\\* )?(What|Which|How|Where|Why|Who|Whether)\\b");
    private static final Pattern TYPE = Pattern.compile(
            "\\s*(@.*\\s+)*((public|protected|private|static|final|abstract|sealed|non-sealed) )*(class|interface|@interface|record|enum) ");

    /** A search in a value that is named like a message, or a search for a phrase. */
    private static final Pattern TEXT_SEARCH = Pattern.compile(
            "\\b(getMessage\\(\\)\\)?|text\\(\\)|(message|reason|detail|note|problem|why|warning|remedy|advice)(\\(\\))?)"
                    + "\\s*(\\.|::)(contains|startsWith|endsWith|matches|indexOf|lastIndexOf|split)\\b"
                    + "|\\.(contains|startsWith|endsWith|indexOf|lastIndexOf)\\(\\s*\"[^\"\\n]*[a-z] [a-z]");

    /** These read messages of the JDK or a broker that have no type, read the history of released versions, or redact secrets. */
    private static final Set<String> READ_MESSAGES = Set.of(
            "ClientException.java",
            "LoginProblems.java",
            "Problems.java",
            "ReplayHistory.java",
            "SaslExchange.java",
            "Withheld.java");

    private static final Pattern KEY_LOOKUP =
            Pattern.compile("\\bdetails(\\(\\))?\\s*\\.(get|getOrDefault|containsKey|remove)\\(");

    /** These read the entries that mirrorctl itself writes to the history. */
    private static final Set<String> READ_HISTORY =
            Set.of("Receipt.java", "RepeatedFailovers.java", "UnfinishedSwitchover.java");

    /** A string that names an operation on a resource, or adds an ACL. */
    private static final Pattern HANDWRITTEN_GRANT = Pattern.compile("(?m)^(?!\\s*(/?\\*|//)).*\".*(\\b("
            + Stream.of(Operation.values()).map(Operation::name).collect(Collectors.joining("|"))
            + ") (on|permission)\\b|kafka-acls.sh --add)");

    /** These have the stored keys of a check's results, or speak of the ACLs of applications and other principals. */
    private static final Set<String> NAME_OPERATIONS =
            Set.of("BroadAcls.java", "Destination.java", "Journal.java", "SourceProbe.java", "ToolCommands.java");

    private static final Pattern DENIAL = Pattern.compile("AuthorizationException|_AUTHORIZATION_FAILED");
    private static final Pattern USES_TABLE = Pattern.compile("import (static )?io.kmirrord.model.permission.");

    /** These pass a denial on to a caller that prints the grant, or continue without the response. */
    private static final Set<String> CLASSIFY_DENIALS = Set.of(
            "AdminAcls.java",
            "AdminBrokers.java",
            "AdminConfigs.java",
            "AdminTopics.java",
            "AdminTransactions.java",
            "BrokerDrain.java",
            "BrokerReader.java",
            "ClientErrors.java",
            "ClusterSurvey.java",
            "Delivery.java",
            "ListingEvidence.java",
            "Reaction.java",
            "TopicConfigs.java",
            "TruncationObstacles.java",
            "ViewThread.java");

    private static final Map<Path, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        Path root = Path.of("..").toAbsolutePath().normalize();
        assertThat(root.resolve("mvnw")).exists();
        try (Stream<Path> walk = Files.walk(root)) {
            List<Path> files = walk.filter(path -> path.toString().endsWith(".java"))
                    .filter(path -> !path.toString().contains("/target/"))
                    .toList();
            for (Path file : files) {
                SOURCES.put(file, Files.readString(file));
            }
        }
    }

    @Test
    void noFileIsLongerThanTheLimitAndMostAreSmall() {
        assertThat(filesWith(text -> text.lines().count() > MAX_LINES)).isEmpty();
        assertThat(filesWith(text -> text.lines().count() <= USUAL_LINES)).hasSizeGreaterThan(SOURCES.size() / 2);
    }

    @Test
    void aTypeCommentSaysWhatTheTypeIs() {
        assertThat(filesWith(text -> Stream.of(text.split("/\\*\\*")).anyMatch(SourceTextTest::asksAboutAType)))
                .as("files with a type comment that starts like a question")
                .isEmpty();
    }

    @Test
    void eachPackageOfTheDaemonNamesItsThreads() {
        assertThat(SOURCES.keySet())
                .filteredOn(path -> path.toString().contains("/daemon/src/main/"))
                .map(path -> path.resolveSibling("package-info.java"))
                .isNotEmpty()
                .allSatisfy(info -> assertThat(SOURCES.get(info)).contains("<p>Threads: "));
    }

    @Test
    void noProductCodeDecidesBySearchingAMessage() {
        assertThat(SOURCES.entrySet().stream()
                        .filter(source ->
                                source.getKey().toString().matches(".*/src/main/java/io/kmirrord/(?!lab/|testkit/).*"))
                        .filter(source -> TEXT_SEARCH.matcher(source.getValue()).find())
                        .map(source -> source.getKey().getFileName().toString()))
                .as("files that search a message; pass a code or a field along with it instead")
                .containsExactlyInAnyOrderElementsOf(READ_MESSAGES);
    }

    @Test
    void onlyTheRecordOfAResponseLooksUpItsKeys() {
        assertThat(SOURCES.keySet().stream()
                        .filter(path -> path.toString()
                                .matches(".*/src/main/java/io/kmirrord/(?!lab/|testkit/|model/(view|codec)/).*"))
                        .filter(path -> KEY_LOOKUP
                                .matcher(SOURCES.getOrDefault(path, ""))
                                .find())
                        .map(path -> path.getFileName().toString()))
                .as("files that look up a detail; add a component to the response's record in model.view instead")
                .containsExactlyInAnyOrderElementsOf(READ_HISTORY);
    }

    @Test
    void authorizationErrorsDeriveFromTheTableOfPermissions() {
        assertThat(clientFilesWith(text -> HANDWRITTEN_GRANT.matcher(text).find()))
                .as("files with a handwritten grant; use Grant.advice or Grantee.needs instead")
                .containsExactlyInAnyOrderElementsOf(NAME_OPERATIONS);
        assertThat(clientFilesWith(text ->
                        DENIAL.matcher(text).find() && !USES_TABLE.matcher(text).find()))
                .as("files that handle a denial without Permission; print its grant, or make sure that the caller does")
                .containsExactlyInAnyOrderElementsOf(CLASSIFY_DENIALS);
    }

    /** Returns the names of files in the modules that report to operators, other than those of the table of permissions. */
    private static Stream<String> clientFilesWith(Predicate<String> text) {
        return filesWith(text).stream()
                .filter(
                        path -> path.toString()
                                .matches(
                                        ".*/src/main/java/io/kmirrord/(cli|daemon|statetopic|statemachine|model(?!/permission))/.*"))
                .map(path -> path.getFileName().toString());
    }

    /** Returns paths, so that a failure does not print the text of every file. */
    private static List<Path> filesWith(Predicate<String> text) {
        return SOURCES.entrySet().stream()
                .filter(source -> text.test(source.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean asksAboutAType(String fromComment) {
        int end = fromComment.indexOf("*/");
        return end > 0
                && QUESTION.matcher(fromComment).lookingAt()
                && TYPE.matcher(fromComment.substring(end + 2)).lookingAt();
    }
}
