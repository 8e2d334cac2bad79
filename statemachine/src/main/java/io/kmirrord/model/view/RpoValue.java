// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/** The values that concern RPO limits. */
public sealed interface RpoValue extends RecordValue permits RpoLimit, RpoPolicy, RpoProof, RpoReport {}
