// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.List;
import java.util.Map;

/**
 * One measured value.
 *
 * @param benchmark the name of the benchmark
 * @param row the row in the benchmark's table
 * @param quantity the column heading, with the unit
 * @param round pairs the value with the other quantities of its row
 * @param warm whether the JVMs had run the same work before
 */
record Sample(String benchmark, String row, String quantity, int round, boolean warm, double value) {

    static List<Sample> of(String benchmark, String row, Map<String, Double> values, int round, boolean warm) {
        return values.entrySet().stream()
                .map(value -> new Sample(benchmark, row, value.getKey(), round, warm, value.getValue()))
                .toList();
    }

    /** Returns the same value under other names, for a table with another layout. */
    Sample named(String newRow, String newQuantity) {
        return new Sample(benchmark, newRow, newQuantity, round, warm, value);
    }
}
