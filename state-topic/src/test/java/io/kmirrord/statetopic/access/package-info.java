// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.statetopic.access;

import org.jspecify.annotations.NullMarked;
