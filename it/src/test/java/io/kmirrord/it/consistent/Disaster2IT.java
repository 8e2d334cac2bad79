// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import org.junit.jupiter.api.Tag;

/** Part 2 of the rounds of {@link DisasterIT}. */
@Tag("disasters2")
final class Disaster2IT extends Disasters {
    Disaster2IT() {
        super(2);
    }
}
