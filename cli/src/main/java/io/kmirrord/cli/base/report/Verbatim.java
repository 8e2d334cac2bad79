// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

/** A report whose text quotes stored values, so no cluster is added to what looks like a command in it. */
public interface Verbatim {}
