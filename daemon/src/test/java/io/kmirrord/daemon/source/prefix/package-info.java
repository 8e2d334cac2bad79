// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.source.prefix;

import org.jspecify.annotations.NullMarked;
