// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** The minimal Java program that queries a cluster. Its duration is the unit of the commands' times. */
public final class ListTopics {
    private ListTopics() {}

    /** Prints the topics of the cluster whose bootstrap servers are the only argument. */
    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            System.out.println(admin.listTopics().names().get());
        }
    }
}
