// SPDX-License-Identifier: Apache-2.0
/**
 * The pure model that the daemon and mirrorctl share: stored records and their view, settings, permissions and assessment.
 */
@NullMarked
package io.kmirrord.model;

import org.jspecify.annotations.NullMarked;
