// SPDX-License-Identifier: Apache-2.0
/** An HTTP server with bounded connections, requests and bodies. */
@NullMarked
package io.kmirrord.cli.server.http;

import org.jspecify.annotations.NullMarked;
