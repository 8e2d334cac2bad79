// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.principal;

import java.util.function.Predicate;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The principal of a request. A principal builder can return a subclass that prints anything, such as a session number, so Kafka's
 * authorizer uses only the type and the name.
 *
 * @param name the type and the name, as in an ACL; the only form to store or print
 * @param printed the form that bridges before 0.7.0 compared, and that their limits and moves can therefore contain
 */
public record ClientPrincipal(String name, String printed) {
    public static ClientPrincipal of(KafkaPrincipal principal) {
        return new ClientPrincipal(principal.getPrincipalType() + ":" + principal.getName(), principal.toString());
    }

    /** Returns whether stored names include this principal. */
    public boolean isIn(Predicate<String> stored) {
        return stored.test(name) || (!name.equals(printed) && stored.test(printed));
    }
}
