// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.config;

import org.jspecify.annotations.NullMarked;
