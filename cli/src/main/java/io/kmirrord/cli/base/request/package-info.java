// SPDX-License-Identifier: Apache-2.0
/**
 * The form of a request, which the command line and the admin API share: options, their validation, and a call of its steps.
 */
@NullMarked
package io.kmirrord.cli.base.request;

import org.jspecify.annotations.NullMarked;
