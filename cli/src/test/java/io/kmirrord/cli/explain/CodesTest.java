// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.explain.Code.Fact;
import io.kmirrord.cli.explain.Code.Kind;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CodesTest {
    @Test
    void everyDeclaredCodeIsFoundInEitherCase() {
        Stream<String> names = Stream.of(
                        Stream.of(CliError.values()).map(CliError::number),
                        Stream.of(FindingCode.values()).map(Enum::name),
                        Stream.of(FailureCode.values()).map(Enum::name),
                        Stream.of(RefusalCode.values()).map(Enum::name),
                        Stream.of(SyncReason.values()).map(Enum::name),
                        Stream.of(RehearsalReason.values()).map(Enum::name),
                        Stream.of(ComparisonCode.values()).map(Enum::name),
                        Stream.of(Precaution.values()).map(Precaution::word))
                .flatMap(some -> some);

        assertThat(names).allSatisfy(name -> {
            assertThat(Codes.named(name.toLowerCase(Locale.ROOT)))
                    .extracting(Code::code)
                    .contains(name);
            assertThat(Codes.named(name.toUpperCase(Locale.ROOT)))
                    .extracting(Code::code)
                    .contains(name);
        });
    }

    @Test
    void everyCodeHasAMeaningAndARemedyWithoutTemplateSyntax() {
        assertThat(Codes.ALL).allSatisfy(code -> {
            assertThat(code.meaning()).isNotBlank().doesNotContain("%s");
            assertThat(code.whatToDo()).isNotBlank().doesNotContain("{", "%s");
        });
        assertThat(Codes.ALL.stream().map(code -> code.kind() + " " + code.code()))
                .doesNotHaveDuplicates();
    }

    @Test
    void everyFindingNamesItsAlerts() {
        assertThat(Codes.ALL)
                .filteredOn(code -> code.kind() == Kind.FINDING)
                .allMatch(code -> code.facts().containsKey(Fact.ALERTS));
    }

    @ParameterizedTest
    @CsvSource({
        "DISK_LO, DISK_LOW",
        "diverged, SOURCE_DIVERGED",
        "2026, KM2026",
        "auto.create, auto-create",
        "LAGING, LAGGING"
    })
    void theNearestCodeComesFirst(String name, String nearest) {
        assertThat(Codes.nearest(name)).hasSize(3).doesNotHaveDuplicates().startsWith(nearest);
    }
}
