// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.link;

/** The purpose of each hook, as sentences for the operator. The names are the values of a metric's label. */
public enum Hook {
    SHARED_SERVER(
            Feature.CORE,
            "Finds the node's configuration and metadata, and opens the socket.",
            "No.",
            "The node has no socket."),
    REPLICA_MANAGER(Feature.CORE, "Finds the broker's partitions.", "No.", "Operations on partitions are rejected."),
    CONTROLLER(Feature.CORE, "Finds the controller.", "No.", "Controller operations are rejected."),
    CONTROLLER_CALL(
            Feature.CORE,
            "Serves the controller operations of other bridges.",
            "Writes holds, RPO limits and the range of producer ids.",
            "The operation fails, and the daemon retries it."),
    METADATA(
            Feature.CORE,
            "Loads fences, holds and limits before the broker applies the metadata.",
            "Only topics under a hold or an RPO limit.",
            "The previous fences stay in force."),
    APPEND(
            Feature.CORE,
            "Rejects writes to fenced partitions, and drops mirrored producer state after a stop.",
            "Rejects writes under a hold or an RPO limit.",
            "The write gets a retriable error if its partition has a fence, hold or RPO limit."),
    EPOCH_START(
            Feature.CORE,
            "Keeps local leader epochs out of a mirrored log.",
            "No.",
            "Kafka records the epoch, and mirrored appends are rejected."),
    EPOCH_END(
            Feature.CORE,
            "Reports the end of a leader epoch that a mirrored log lacks.",
            "No.",
            "The follower or consumer repeats its request."),
    MAKE_LEADER(
            Feature.CORE,
            "Drops mirrored producer state on a new leader.",
            "Notes the elections of tiered topics and of topics with an RPO limit.",
            "The first append drops the state."),
    MAKE_FOLLOWER(
            Feature.CORE,
            "Truncates a replica that missed a mirror's truncation.",
            "Notes the elections of tiered topics and of topics with an RPO limit.",
            "The replica can keep stale records; run `mirrorctl verify`."),
    LOG_SWAP(
            Feature.CORE,
            "Corrects the producer state and leader epochs of a log that moved to another directory.",
            "No.",
            "The first append drops the state."),
    LOG_START(
            Feature.CORE,
            "Rejects DeleteRecords on fenced partitions, and saves where the mirrored records of a stopped partition end.",
            "No.",
            "DeleteRecords on a fenced partition gets a retriable error."),
    STABLE_OFFSET(
            Feature.CORE,
            "Corrects new entries of the transaction index.",
            "Corrects all topics.",
            "The entry keeps Kafka's value until the next restart."),
    TRANSACTION_INDEX(
            Feature.CORE,
            "Repairs transaction indexes at startup.",
            "Repairs all topics.",
            "The index stays as Kafka wrote it."),
    CLEANER(
            Feature.CORE,
            "Keeps compaction below the offsets that a mirror may truncate.",
            "No.",
            "The log is not compacted in that round."),
    PRODUCE(
            Feature.CORE,
            "Rejects fenced partitions before they join a transaction, and acknowledges retries of mirrored batches.",
            "Rejects or delays writes under a hold or an RPO limit.",
            "The hook APPEND rejects the write. A retry across a move can be stored twice."),
    REQUEST(
            Feature.CORE,
            "Serves the extended requests, and sends moved clients to the other cluster.",
            "Reads the type of every request. A moved client loses access to all topics.",
            "Kafka handles the request."),
    UPLOAD(
            Feature.TIERED_STORAGE,
            "Keeps uploads below the offsets that a mirror may truncate.",
            "Notes the end offset of each upload.",
            "Kafka uploads the segment, and a truncation below its end is rejected."),
    TRANSACTION_COORDINATOR(Feature.SWITCHOVER, "Finds the transaction coordinator.", "No.", "A switchover times out."),
    ADD_PARTITIONS(
            Feature.SWITCHOVER,
            "Delays new transactions during a switchover.",
            "Only topics under a hold.",
            "The transaction starts, and the switchover waits for it."),
    END_TRANSACTION(
            Feature.MOVED_APPLICATIONS,
            "Rejects the commit of another cluster's transaction with PRODUCER_FENCED.",
            "Notes committing producer ids. Changes one error code while a stopped mirror topic exists.",
            "The client gets Kafka's error."),
    CONSUMER_HEARTBEAT(
            Feature.MOVED_APPLICATIONS,
            "Lets a consumer from another cluster join its group again.",
            "Changes one error code for all groups while a fence exists.",
            "The client gets Kafka's error."),
    LOG_DIRS(Feature.DISK_REPORTS, "Reports log directories at their floor.", "No.", "DISK_LOW is not reported."),
    FETCHER_ID(
            Feature.ISOLATION,
            "Gives mirror partitions their own replica fetchers.",
            "No.",
            "The partition uses Kafka's fetcher."),
    TRUNCATION(
            Feature.ISOLATION,
            "Writes one recovery point checkpoint for many of a follower's truncations.",
            "No.",
            "Kafka truncates the log. If the truncation itself fails, the replica fetcher gets the exception, as without the hook.");

    private final Feature feature;
    private final String purpose;
    private final String otherTopics;
    private final String failure;

    Hook(Feature feature, String purpose, String otherTopics, String failure) {
        this.feature = feature;
        this.purpose = purpose;
        this.otherTopics = otherTopics;
        this.failure = failure;
    }

    public Feature feature() {
        return feature;
    }

    public String purpose() {
        return purpose;
    }

    /** Returns whether and how the hook acts on topics that were never mirrored. */
    public String otherTopics() {
        return otherTopics;
    }

    /** Returns what happens if the hook throws. */
    public String failure() {
        return failure;
    }
}
