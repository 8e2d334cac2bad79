// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.model.view;

import org.jspecify.annotations.NullMarked;
