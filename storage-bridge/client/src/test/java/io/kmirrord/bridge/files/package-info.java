// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.bridge.files;

import org.jspecify.annotations.NullMarked;
