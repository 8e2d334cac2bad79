// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import org.junit.jupiter.api.Tag;

/** Part 3 of the rounds of {@link DisasterIT}. */
@Tag("disasters3")
final class Disaster3IT extends Disasters {
    Disaster3IT() {
        super(3);
    }
}
