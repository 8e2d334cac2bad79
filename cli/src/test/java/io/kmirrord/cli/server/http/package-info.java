// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.server.http;

import org.jspecify.annotations.NullMarked;
