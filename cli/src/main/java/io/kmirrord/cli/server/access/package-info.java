// SPDX-License-Identifier: Apache-2.0
/** Has Kafka authenticate and authorize the callers of the admin API. */
@NullMarked
package io.kmirrord.cli.server.access;

import org.jspecify.annotations.NullMarked;
