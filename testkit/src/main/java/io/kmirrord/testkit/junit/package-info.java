// SPDX-License-Identifier: Apache-2.0
/** JUnit extensions. The files of a test class's processes are kept if a test failed, and removed otherwise. */
@NullMarked
package io.kmirrord.testkit.junit;

import org.jspecify.annotations.NullMarked;
