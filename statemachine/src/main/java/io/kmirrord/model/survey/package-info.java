// SPDX-License-Identifier: Apache-2.0
/** Live topics and offsets of a mirror's source, as the coordinator reports them to mirrorctl. Values only. */
@NullMarked
package io.kmirrord.model.survey;

import org.jspecify.annotations.NullMarked;
