// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import org.junit.jupiter.api.Tag;

/** Part 4 of the rounds of {@link DisasterIT}. */
@Tag("disasters4")
final class Disaster4IT extends Disasters {
    Disaster4IT() {
        super(4);
    }
}
