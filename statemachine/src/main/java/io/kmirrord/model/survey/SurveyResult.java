// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.survey;

/** Result of a request for live source offsets: the offsets, or the reason why there are none. Immutable. */
public sealed interface SurveyResult permits SourceSurvey, SurveyResult.Unavailable {
    /** Reason why the source was not read. */
    enum Cause {
        SOURCE_UNREACHABLE,
        NO_COORDINATOR,
        NO_RESPONSE,
        /** The request could not be written, or the coordinator or the source rejected it. */
        REJECTED
    }

    /**
     * The source was not read.
     *
     * @param text a clause for operators
     */
    record Unavailable(Cause cause, String text) implements SurveyResult {}
}
