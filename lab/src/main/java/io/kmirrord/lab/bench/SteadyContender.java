// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

/** The ways in which {@link SteadyCost} runs a load. Those that share their topics are adjacent. */
enum SteadyContender {
    DIRECT("direct"),
    NO_MIRROR("no mirror"),
    CONSUMER("consumer"),
    /** Precedes the default, because its many fetches warm up the daemons sooner. */
    INTERVAL_ZERO("kmirrord, interval 0"),
    KMIRRORD(Kmirrord.NAME),
    MIRROR_MAKER(MirrorMaker.NAME);

    private final String text;

    SteadyContender(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    boolean loadsDestination() {
        return this != NO_MIRROR && this != CONSUMER;
    }

    /** Returns the contender whose topics and processes this one uses. */
    SteadyContender setup() {
        return switch (this) {
            case DIRECT, NO_MIRROR, CONSUMER -> DIRECT;
            case INTERVAL_ZERO, KMIRRORD -> KMIRRORD;
            case MIRROR_MAKER -> MIRROR_MAKER;
        };
    }
}
